create table if not exists email (
    number integer primary key,
    id text not null unique,
    -- In lower case, each with a comma before and after it.
    recipients text not null,
    subject text not null,
    document text not null
);
-- Searches read this instead of the documents.
create index if not exists email_search on email (recipients, subject);
create table if not exists attachment (
    email_id text not null,
    position integer not null,
    content blob not null,
    primary key (email_id, position)
);
