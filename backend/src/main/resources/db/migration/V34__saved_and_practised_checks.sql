-- The choices so far, such as 'A - C - -'. They are also the last recorded attempt at the item.
alter table check_attempt add column saved varchar(200) default '' not null;

-- How many of the questions the learner had seen in practice.
alter table check_attempt add column practised integer default 0 not null;

alter table assignment add column closes_practice boolean default false not null;

create table practised_question (
  visitor     uuid         not null,
  exercise    varchar(300) not null,
  -- a hash of the callback and the right answer
  fingerprint bigint       not null,
  primary key (visitor, exercise, fingerprint)
);
