-- Whether an answer reached the server too long after the end of its timer to count unchecked.
alter table recorded_attempt add column is_doubtful boolean default false not null;
