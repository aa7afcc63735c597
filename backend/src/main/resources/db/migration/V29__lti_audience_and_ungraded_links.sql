-- The audience of requests for an access token; empty for token_url.
alter table lti_platform add column token_audience varchar(400) default '' not null;

-- The assignments that a platform has launched without offering a line item.
create table lti_ungraded_link (
  assignment  uuid primary key references assignment (id) on delete cascade,
  -- whether an instructor's launch has led to the warning
  is_reported boolean default false not null
);
