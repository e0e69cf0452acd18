-- Both are null for an exclusion by version 1.0.0, and count only while excluded_by is set.
alter table ballot_entry
    add column exclusion_reason text,
    add column excluded_at      timestamptz;

create index ballot_entry_with_reason on ballot_entry (offer_id) where exclusion_reason is not null;

-- The calls with which staff have decided about the entrants of a release or a ballot. These members
-- can no longer enter it.
create table sale_decision (
    id        uuid primary key,
    offer_id  uuid not null,
    member_id uuid not null
);

create index sale_decision_member on sale_decision (offer_id, member_id);
