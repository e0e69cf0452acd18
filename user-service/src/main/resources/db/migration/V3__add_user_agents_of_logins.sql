-- The header with which the login began, by which members tell their logins apart.
alter table refresh_family add column user_agent text;
