-- The credits and reversals of the bank statements that staff have uploaded; see BankTransfer.
-- Rows are deleted after about three months, because the bank's statement is the voucher.
create table bank_transfer (
    id             uuid        primary key,
    booked_on      date        not null,
    booked_at      time,
    amount         bigint      not null, -- negative if the bank has taken a credit back
    currency       text        not null,
    payer          text        not null,
    remittance     text        not null,
    text_hash      text        not null, -- of payer and remittance, which can be erased
    bank_reference text,
    order_numbers  text        not null, -- those that the text names
    obstacle       text,
    state          text        not null,
    order_id       uuid,
    matched_by     text,
    customer_id    uuid,                 -- whose name the row probably has
    entry_id       uuid,                 -- the order's entry of money
    uploaded_by    text        not null,
    uploaded_at    timestamptz not null,
    only_uploader  uuid,
    decided_by     text,
    decided_at     timestamptz,
    constraint bank_transfer_has_one_entry unique (entry_id),
    constraint bank_transfer_is_recorded_with_its_entry
        check ((state = 'RECORDED') = (entry_id is not null)),
    constraint bank_transfer_with_obstacle_is_not_counted
        check (entry_id is null or obstacle is null and amount > 0)
);

create index bank_transfer_day on bank_transfer (booked_on);
create index bank_transfer_state on bank_transfer (state);
