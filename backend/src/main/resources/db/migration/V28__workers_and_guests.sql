-- Priority 1 is now a course member's practice, and 2 a guest's. Waiting jobs keep their priority.
-- A keyed hash of a guest's network address; empty for other jobs.
alter table grading_job add column address varchar(64) default '' not null;
-- The worker that probably holds the learner's runner.
alter table grading_job add column preferred_worker uuid;
-- Set when another worker passes over the job. After this time, any worker takes it.
alter table grading_job add column reserved_until timestamp(6) with time zone;

-- The heartbeats of a cluster's workers.
create table grading_worker (
  id         uuid primary key,
  name       varchar(300) not null,
  slots      integer not null,
  -- the moving average of the time that a first verdict takes
  job_millis bigint not null,
  live_until timestamp(6) with time zone not null
);
