-- Grades are computed, so a new rule would change old ones. What happened in an assignment before this time keeps the
-- former rules. It is null for an assignment that was created afterwards.
alter table assignment add column former_rules_until timestamp(6) with time zone;
update assignment set former_rules_until = current_timestamp;
