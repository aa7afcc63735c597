-- ACTIVE, LEFT, REMOVED or DELETED (the account). The row outlives the membership, with its grades.
alter table course_member add column status varchar(20) default 'ACTIVE' not null;

-- Older versions did not store a course's creator. The instructor who acted first becomes its owner.
update course_member set course_role = 'OWNER' where id in (
  select id from (
    select m.id, row_number() over (partition by m.course order by e.first_entry nulls last, a.created_at nulls last, m.id) as place
    from course_member m
      left join account a on a.visitor = m.visitor
      left join (select actor, min(id) as first_entry from course_audit group by actor) e on e.actor = m.id
    where m.course_role = 'INSTRUCTOR') ranked
  where place = 1);

-- Late days are calendar days in this zone. In UTC they last 24 hours, as in older versions.
alter table assignment add column late_zone varchar(60) default 'UTC' not null;
alter table assignment add column is_assessed boolean default false not null;
-- 0 means no limit in both columns.
alter table assignment add column max_attempts integer default 0 not null;
alter table assignment add column limit_minutes integer default 0 not null;
alter table assignment add column keeps_solutions_closed boolean default false not null;
-- Set if an extension was granted after the quiz results had appeared, so that they stay.
alter table assignment add column results_released boolean default false not null;

create table assignment_timer (
  assignment    uuid    not null references assignment (id) on delete cascade,
  member        uuid    not null references course_member (id) on delete cascade,
  started_at    timestamp(6) with time zone,
  extra_minutes integer not null,
  primary key (assignment, member)
);

-- The attempts that belong to a course. A submission cannot be deleted while it is listed here.
create table recorded_attempt (
  member      uuid         not null references course_member (id) on delete cascade,
  assignment  uuid         not null references assignment (id) on delete cascade,
  kind        varchar(20)  not null,
  item        varchar(300) not null,
  received_at timestamp(6) with time zone not null,
  -- false for a copy of practice work
  is_assessed boolean      not null,
  submission  uuid references submission (id),
  -- of a puzzle or quiz; a submission has the score of its verdict
  score       integer      not null,
  -- to an assessed quiz; see AssessedQuiz
  answer      varchar(200) not null,
  primary key (member, assignment, kind, item, received_at)
);

create index recorded_attempt_by_submission on recorded_attempt (submission);

-- Items of closed practice assignments for which only recorded attempts count.
create table frozen_item (
  member     uuid         not null references course_member (id) on delete cascade,
  assignment uuid         not null references assignment (id) on delete cascade,
  kind       varchar(20)  not null,
  item       varchar(300) not null,
  frozen_at  timestamp(6) with time zone not null,
  primary key (member, assignment, kind, item)
);

-- Copied from solution_reveal when a membership ends.
create table recorded_reveal (
  member     uuid         not null references course_member (id) on delete cascade,
  exercise   varchar(200) not null,
  stage      integer      not null,
  created_at timestamp(6) with time zone not null,
  primary key (member, exercise, stage)
);

create table item_override (
  member     uuid             not null references course_member (id) on delete cascade,
  assignment uuid             not null references assignment (id) on delete cascade,
  kind       varchar(20)      not null,
  item       varchar(300)     not null,
  percent    double precision not null,
  reason     varchar(500)     not null,
  primary key (member, assignment, kind, item)
);

create table submission_comment (
  id         uuid primary key,
  member     uuid          not null references course_member (id) on delete cascade,
  submission uuid          not null references submission (id) on delete cascade,
  author     uuid references course_member (id) on delete set null,
  body       varchar(4000) not null,
  created_at timestamp(6) with time zone not null
);

-- The run of the visible scenarios that a withheld submission gets immediately.
create table submission_preview (
  submission     uuid primary key references submission (id) on delete cascade,
  preview        uuid    not null unique references submission (id) on delete cascade,
  -- whether the submission replaces older withheld ones if it compiles
  replaces_older boolean not null
);

create table erasure_log (
  -- the id of the erased account or member
  person        uuid primary key,
  administrator varchar(400) not null,
  reason        varchar(200) not null,
  created_at    timestamp(6) with time zone not null
);
