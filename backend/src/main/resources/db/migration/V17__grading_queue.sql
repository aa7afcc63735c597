-- The grading queue. A row is deleted in the transaction that stores its result.
create table grading_job (
    submission uuid not null references submission (id) on delete cascade,
    -- VERDICT, EXTENDED_CHECK or REGRADE
    kind varchar(20) not null,
    -- Jobs are claimed in the order of (priority, turn, created_at). Priority 0 counts for a grade.
    priority integer not null,
    turn bigint not null,
    created_at timestamp(6) with time zone not null,
    -- whether the learner's next submission for the exercise takes its place
    is_replaceable boolean not null,
    -- the end of the lease, or of the pause before a retry; by the database's clock
    available_at timestamp(6) with time zone not null,
    lease uuid,
    attempts integer default 0 not null,
    is_set_aside boolean default false not null,
    primary key (submission, kind)
);
create index grading_job_in_order on grading_job (kind, priority, turn, created_at);

insert into grading_job (submission, kind, priority, turn, created_at, is_replaceable, available_at)
select id, 'VERDICT', 1, 0, created_at, mode = 'run', current_timestamp
from submission
where superseded_by is null
    and not exists (select 1 from verdict where verdict.submission = submission.id)
    and not exists (select 1 from withheld_submission w where w.submission = submission.id);

insert into grading_job (submission, kind, priority, turn, created_at, is_replaceable, available_at)
select submission, 'EXTENDED_CHECK', 1, 0, min(created_at), false, current_timestamp
from verdict where second_look = 'due' group by submission;

-- A course's dry run of a regrade. A finished row without a verdict could not be graded.
create table regrade_result (
    course uuid not null references course (id) on delete cascade,
    submission uuid not null references submission (id) on delete cascade,
    run uuid not null,
    member uuid not null,
    old_score integer not null,
    is_finished boolean not null,
    packed bytea,
    created_at timestamp(6) with time zone not null,
    primary key (course, submission)
);
create index regrade_result_by_submission on regrade_result (submission);

-- What all nodes of a cluster must agree on.
create table cluster_identity (
    name varchar(40) primary key,
    fingerprint varchar(100) not null
);
