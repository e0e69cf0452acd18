-- Units that a sale has given up after its allotment: see Shrinkage. A sale whose last bottles have
-- broken has none left.
alter table sale
    add column given_back          integer not null default 0,
    add column written_off         integer not null default 0,
    add column write_off_reason    text,
    add column shrinkage_confirmed boolean not null default true,
    drop constraint sale_event_quantity_is_positive,
    add constraint sale_has_had_units
        check (quantity >= 0 and given_back >= 0 and written_off >= 0 and quantity + given_back + written_off > 0);
