-- Whether learners who have finished may start the next milestone from its reference during the extensions of others.
alter table assignment add column opens_starting_code boolean default false not null;
