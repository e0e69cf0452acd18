-- The third file of a ballot says what became of each bottle (ADR 96). Each of its lines is a row of
-- ballot_file. Version 1.0.0 leaves these columns as they are.

-- See OutcomeFile. It is null until the list closes, and stays so if version 1.0.0 has closed it.
alter table ballot add column outcomes jsonb;

-- See LotOutcome. It is null until the file names the lot.
alter table ballot_lot add column outcome jsonb;

create index ballot_lot_with_outcome on ballot_lot (offer_id)
    where won > 0 or granted > 0 or passed or outcome is not null;

-- What the file tells about an order, with a row for each of its wines; see WonOrder.
create view won_order as
select id, coalesce((line ->> 'itemId')::uuid, sale_id) as sale_id, status, reason, placed_at, updated_at,
       (line ->> 'quantity')::integer as quantity,
       case when status in ('STOCK_OUT', 'TIMEOUT', 'CANCELLED') then 0
            else (line ->> 'quantity')::integer end as held,
       status in ('PREPARING', 'READY', 'SHIPPING', 'DELIVERED', 'COLLECTED') as is_paid,
       coalesce((line ->> 'writtenOff')::integer, 0) as written_off,
       coalesce((basis -> 'lines' -> (line_number::integer - 1) ->> 'shopsFault')::integer, 0) as shops_fault,
       coalesce((basis -> 'lines' -> (line_number::integer - 1) ->> 'givenUp')::integer, 0) as given_up
from customer_order
cross join jsonb_array_elements(lines) with ordinality as ordered (line, line_number)
where origin = 'BALLOT';

-- A row makes its ballot due, also after the ballot's end. The transaction of an order must not lock
-- the ballot, because other transactions lock ballots before orders, so it only inserts a row here.
-- A trigger also sees what instances of version 1.0.0 change.
create table won_order_change (
    offer_id uuid not null
);

create index won_order_change_offer on won_order_change (offer_id);

create function note_won_order_change() returns trigger language plpgsql as $$
begin
    insert into won_order_change (offer_id) values (new.sale_id);
    return null;
end $$;

create trigger won_order_changed after update on customer_order for each row
    when (new.origin = 'BALLOT'
          and (new.status not in ('PENDING', 'NOTPAYED', 'PAYING')
               or new.units_kept is distinct from old.units_kept))
    execute function note_won_order_change();
