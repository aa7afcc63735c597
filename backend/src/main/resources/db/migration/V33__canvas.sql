-- A launch names its platform's product. Until the next one, Canvas is recognised by its service URLs.
alter table lti_context add column is_canvas boolean default false not null;
update lti_context set is_canvas = true where roster_url like '%/api/lti/courses/%'
  or course in (select course from lti_line_item where url like '%/api/lti/courses/%');

-- Whether missed work is sent as 0; null until an instructor chooses.
alter table lti_context add column sends_zeros boolean;

-- The administrator or designer who created the course, until its first teacher launches.
alter table lti_context add column acting_owner uuid references course_member (id) on delete set null;

-- NONE, ASKED or APPROVED: how far the clearing of an outdated score has come.
alter table lti_score add column clearing varchar(10) default 'NONE' not null;

-- A platform's preview user, such as Canvas's Test Student.
alter table course_member add column is_test_user boolean default false not null;
