-- What the merchant tells customers who have agreed to advertising. Its mails are rows of mail with
-- the cause '<id>/announcement'.
create table announcement (
    id            uuid        not null,
    draft         json        not null, -- what the merchant has written and chosen
    status        text        not null,
    send_at       timestamptz,
    stop_reason   text,
    due_at        timestamptz,          -- the next step of the sending; null if there is none
    content       json,                 -- of the mails that are written so far
    written_until uuid,                 -- mails are written in the order of the customers' ids
    all_written   boolean     not null,
    recipients    integer     not null,
    sent          integer     not null,
    waiting       integer     not null,
    changed_by    text        not null,

    constraint announcement_pk primary key (id),
    constraint announcement_status_known check (
        status in ('DRAFT', 'SCHEDULED', 'SENDING', 'SENT', 'STOPPED')),
    constraint announcement_has_its_time check ((status = 'DRAFT') = (send_at is null)),
    constraint announcement_stopped_says_why check ((status = 'STOPPED') = (stop_reason is not null))
);

create index announcement_due on announcement (due_at) where due_at is not null;
