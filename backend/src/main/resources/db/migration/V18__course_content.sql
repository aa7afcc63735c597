-- The lessons that a course's instructors write. A tree lists files, one per line: hash, size, path.
create table course_content (
    course         uuid primary key references course (id) on delete cascade,
    -- the suffix of its lessons' ids
    namespace      varchar(12) not null unique,
    draft_tree     text        not null,
    draft_hash     varchar(64) not null,
    published_tree text        not null,
    published_hash varchar(64) not null
);

-- The contents of the files of the draft and of all versions, by SHA-256.
create table course_file (
    course  uuid        not null references course (id) on delete cascade,
    hash    varchar(64) not null,
    -- whether a version has it; any other is deleted when it leaves the draft
    is_kept boolean     not null,
    content bytea       not null,
    primary key (course, hash)
);

create table course_version (
    course     uuid    not null references course (id) on delete cascade,
    number     integer not null,
    -- false for a draft that was saved before it was replaced
    published  boolean not null,
    tree       text    not null,
    author     uuid references course_member (id) on delete set null,
    created_at timestamp(6) with time zone not null,
    primary key (course, number)
);

-- The latest check of each course's draft.
create table course_check (
    course     uuid primary key references course (id) on delete cascade,
    id         uuid not null,
    -- JSON
    report     text not null,
    -- a running check renews it every few seconds
    updated_at timestamp(6) with time zone not null
);
