-- Every item that a course has published since this version, and its assessed items from before.
create table course_item (
  course     uuid         not null references course (id) on delete cascade,
  kind       varchar(20)  not null,
  item       varchar(300) not null,
  -- Learners see a private item only through an assignment.
  is_private boolean      not null,
  -- The site's item of which this one began as an unchanged copy.
  original   varchar(300),
  -- For a quiz, the hashes of the question that it last had.
  question   varchar(100) default '' not null,
  primary key (course, kind, item)
);

insert into course_item (course, kind, item, is_private)
select a.course, i.kind, i.item, true
from assignment a join assignment_item i on i.assignment = a.id
where i.kind in ('EXERCISE', 'PUZZLE', 'CASE', 'QUIZ') and i.item like '%--%'
group by a.course, i.kind, i.item
having min(case when a.is_assessed then 1 else 0 end) = 1;

-- Whether staff have accepted that learners could have had the key of an assessed item.
alter table assignment_item add column is_public boolean default false not null;

update assignment_item set is_public = true
where kind in ('EXERCISE', 'PUZZLE', 'CASE', 'QUIZ') and item not like '%--%'
  and assignment in (select id from assignment where is_assessed);

-- The keys of a course's own items that a member has been given.
create table key_handout (
  member     uuid          not null references course_member (id) on delete cascade,
  item       varchar(330)  not null,
  -- The item's fingerprints at that time, separated by spaces.
  prints     varchar(200)  not null,
  created_at timestamp(6) with time zone not null
);

create index key_handout_by_member on key_handout (member, item);

alter table recorded_attempt add column had_key boolean default false not null;

-- A reveal from before this version was promised to cost nothing.
alter table solution_reveal add column forfeits boolean default false not null;

-- What a verdict earns in a course; null if that is its score.
alter table verdict add column earned integer;
alter table regrade_result add column earned integer;

-- The scenario families that a starter or a worked solution passes, separated by spaces.
create table author_result (
  code_key varchar(64)   not null primary key,
  families varchar(4000) not null
);

-- A cache whose lines have gained a field.
delete from attempt_summary;

-- The score that a course keeps for a submission after another course has regraded it.
create table kept_score (
  member     uuid    not null references course_member (id) on delete cascade,
  submission uuid    not null references submission (id) on delete cascade,
  score      integer not null,
  primary key (member, submission)
);

-- Once a course has a class list, only admitted learners can start an assessment.
alter table course add column has_class_list boolean default false not null;
alter table course_member add column is_admitted boolean default false not null;

update course set has_class_list = true
where id in (select course from course_audit where action in ('roster-imported', 'lti-roster'));

-- A list of bare addresses has left no trace on its members, so all of them are admitted.
update course_member m set is_admitted = true
where visitor is null or student_id <> '' or lms_id <> '' or lms_login <> '' or section <> ''
  or id in (select member from course_audit where action = 'roster-matched')
  or id in (select member from recorded_attempt where is_assessed)
  or id in (select member from assignment_timer where started_at is not null)
  or (course in (select id from course where has_class_list) and not exists (
    select 1 from course_member other where other.course = m.course and (other.student_id <> '' or other.lms_login <> '')));

-- When an override was set; null for one from before this version.
alter table grade_override add column set_at timestamp(6) with time zone;
alter table item_override add column set_at timestamp(6) with time zone;
