-- The releases whose customers may have to be reminded, or to be told of a cancellation. A row has
-- what that mail needs even if the release is deleted, and goes when the release is over.
create table watched_release (
    id           uuid        not null,
    name         text        not null,
    product_id   uuid        not null,
    last_opening timestamptz not null, -- when it opens to all customers

    constraint watched_release_pk primary key (id)
);

-- The customers who have pressed "Remind me".
create table release_reminder (
    release_id  uuid        not null,
    customer_id uuid        not null,
    -- The time of the request, and the customer's grade then, decide which tier it is for.
    since       timestamptz not null,
    grade       text        not null,

    constraint release_reminder_pk primary key (release_id, customer_id),
    constraint release_reminder_of_release
        foreign key (release_id) references watched_release (id) on delete cascade
);

create index release_reminder_customer on release_reminder (customer_id);
