-- The assignments of one course with the same value share their teams.
alter table assignment add column team_set uuid;

-- The changes of teams that can be undone: a row for each member of a team that changed.
create table team_move (
  -- the time of the change in microseconds, which increases within a course
  change_id    bigint       not null,
  assignment   uuid         not null references assignment (id) on delete cascade,
  member       uuid         not null references course_member (id) on delete cascade,
  -- empty for no team; both are equal for a member who stayed
  old_team     varchar(100) not null,
  new_team     varchar(100) not null,
  -- whether the learner joined by themselves, and so gained attempts
  is_late_join boolean      not null,
  -- JSON; see TeamMove.UndoRecord
  undo_record  text         not null,
  primary key (assignment, member, change_id)
);

create index team_move_by_member on team_move (member);
