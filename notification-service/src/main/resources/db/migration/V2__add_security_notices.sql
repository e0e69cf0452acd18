-- Notices for all administrators. A row waits here until user-service has said who they are, and is
-- then replaced by their mails.
create table security_notice (
    cause                text primary key,
    facts                json not null,
    former_administrator uuid -- gets the notice as well
);
