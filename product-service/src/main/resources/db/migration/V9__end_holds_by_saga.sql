-- A hold lasts until its saga commits or releases it (ADR 4). One that has expired has no units, and stays
-- as a tombstone.
update stock_hold set state = 'RELEASED' where state = 'EXPIRED';

alter table stock_hold
    drop column expires_at,
    drop column hold_after_backorder,
    drop constraint stock_hold_state_is_known,
    add constraint stock_hold_state_is_known
        check (state in ('HELD', 'BACKORDERED', 'REJECTED', 'COMMITTED', 'RELEASED', 'RETURNED', 'SOLD_AT_POS'));
