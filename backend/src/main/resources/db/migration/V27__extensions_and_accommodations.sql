-- A timer now ends exactly its limit after its start. Older timers ran to the end of their last
-- minute, so their start moves to the end of its minute, and their end stays where it was.
update assignment_timer
set started_at = date_trunc('minute', started_at) + interval '59.999999' second
where started_at is not null;

alter table assignment_timer add column extra_attempts integer default 0 not null;
-- The learner's accommodation, as it applied to this timer.
alter table assignment_timer add column time_percent integer default 100 not null;

-- Extra minutes used to need a date. One that repeats the deadline would not follow a moved assignment.
delete from assignment_extension e
where e.due_at = (select a.due_at from assignment a where a.id = e.assignment);

-- A learner's time in every timed assessment, as a percentage of its limit.
create table accommodation (
  member       uuid primary key references course_member (id) on delete cascade,
  time_percent integer not null
);

alter table assignment_item alter column points set data type double precision;

-- The platform's latest roster did not list this member, and no instructor has decided yet.
alter table lti_member add column is_unlisted boolean default false not null;

-- These caches may list code that did not compile. The next reader rebuilds them.
delete from attempt_summary;
