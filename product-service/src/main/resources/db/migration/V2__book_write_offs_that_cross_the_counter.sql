-- Units that a sale wrote off when the counter had just taken them. They were taken from other claims
-- instead, and quantity still includes them (ADR 88).
alter table stock_allotment
    add column written_off_elsewhere integer not null default 0,
    add constraint stock_allotment_elsewhere_not_negative check (written_off_elsewhere >= 0);

-- Version 1.0.0 would write these units off a second time.
insert into version_guard (migration, description, query)
values ('V2__book_write_offs_that_cross_the_counter.sql',
        'an open sale whose write-off has crossed a sale at the counter',
        $$select from stock_allotment where state = 'OPEN' and written_off_elsewhere > 0$$);
