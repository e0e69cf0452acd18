-- Units that an open sale has given up: back in the stock, or written off. quantity is without them.
alter table stock_allotment
    add column given_back  integer not null default 0,
    add column written_off integer not null default 0,
    drop constraint stock_allotment_quantity_is_positive,
    add constraint stock_allotment_quantity_is_positive
        check (quantity >= 0 and given_back >= 0 and written_off >= 0 and quantity + given_back + written_off > 0);
