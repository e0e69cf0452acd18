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
