-- Units that a sale wrote off when the counter had just taken them. They were taken from other claims
-- instead, and quantity still includes them (ADR 88).
alter table stock_allotment
    add column written_off_elsewhere integer not null default 0,
    add constraint stock_allotment_elsewhere_not_negative check (written_off_elsewhere >= 0);
