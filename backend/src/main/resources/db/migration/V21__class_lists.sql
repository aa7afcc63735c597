-- A class list that an instructor is previewing.
create table roster_upload (
    id         uuid primary key,
    member     uuid  not null references course_member (id) on delete cascade,
    content    bytea not null,
    expires_at timestamp(6) with time zone not null
);

-- The student number or login name that a learner gave, until staff confirm or reject it.
create table roster_claim (
    member     uuid primary key references course_member (id) on delete cascade,
    visitor    uuid         not null,
    identifier varchar(100) not null
);
