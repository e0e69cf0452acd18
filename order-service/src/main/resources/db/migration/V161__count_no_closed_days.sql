-- Holidays that had begun when they were replaced or removed, with the time at which the shop really
-- opened again.
create table past_holiday (
    closed_at timestamptz primary key,
    open_at   timestamptz not null,
    constraint past_holiday_ends_later check (open_at > closed_at)
);

-- Closed days from these times on have yet to be added to the customer's deadline.
alter table customer_order add column deadline_counts_from timestamptz;
alter table sale add column offers_count_from timestamptz;
