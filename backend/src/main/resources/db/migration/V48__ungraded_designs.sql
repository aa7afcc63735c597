-- A design is stored when it arrives, and its result is null until it has been graded.
alter table case_attempt alter column is_passed drop not null;
alter table recorded_attempt alter column score drop not null;

create index case_attempt_by_result on case_attempt (is_passed);
create index recorded_attempt_by_score on recorded_attempt (score);
