-- If this has a row, the audit expects emails only about offline money that was recorded after it. A database may
-- already have the table from its conversion.
create table if not exists offline_email_start (
    at timestamptz primary key
);
