-- The secret that orders the people who come before an opening. It is made when a sale is planned,
-- which may be long before its pool exists, and never changes.
create table lottery (
    pool_id uuid primary key,
    secret  text not null
);
