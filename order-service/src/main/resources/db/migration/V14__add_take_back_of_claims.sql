alter table customer_order
    add column claimed_from         uuid,  -- the guest who can still take the order back
    add column claimed_fulfilment   jsonb, -- where that guest wanted it to go
    add column held_for_redirection boolean not null default false;

insert into version_guard (migration, description, query)
values ('V14__add_take_back_of_claims.sql', 'claimed orders whose address staff have yet to check',
        $$select from customer_order where held_for_redirection and status = 'PREPARING'$$);
