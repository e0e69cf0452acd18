-- A request is for units beyond the share that the customer had when making it (requested_beyond).
-- requested_in_share is the part that a larger share has fulfilled since, and returns to requested
-- if the share is lowered again.
alter table allocation_share
    add column requested_beyond   integer not null default 0,
    add column requested_in_share integer not null default 0;

update allocation_share set requested_beyond = quantity where requested > 0;
