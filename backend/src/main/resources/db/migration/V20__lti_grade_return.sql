-- GRADED, MISSED or BLANK. A score that was sent as pending left the platform without a grade.
alter table lti_score add column kind varchar(10) default 'GRADED' not null;
update lti_score set kind = 'BLANK', percent = 0 where is_pending;
alter table lti_score drop column is_pending;

-- The platform has rejected the score, and it is not retried.
alter table lti_score add column is_rejected boolean default false not null;

-- The assignment that the score was for, which may have been deleted since.
alter table lti_score add column assignment uuid;
update lti_score s set assignment = (select l.assignment from lti_line_item l where l.id = s.line_item);
alter table lti_score alter column assignment set not null;

-- A line item outlives its assignment, so that its grades can be cleared when it gets another one.
alter table lti_line_item add column course uuid references course (id) on delete cascade;
alter table lti_line_item add column linked uuid references assignment (id) on delete set null;
update lti_line_item l set linked = l.assignment, course = (select a.course from assignment a where a.id = l.assignment);
alter table lti_line_item alter column course set not null;
alter table lti_line_item drop column assignment;
alter table lti_line_item rename column linked to assignment;
