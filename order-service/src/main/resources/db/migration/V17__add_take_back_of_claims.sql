alter table customer_order
    add column claimed_from         uuid,  -- the guest who can still take the order back
    add column claimed_fulfilment   jsonb, -- where that guest wanted it to go
    add column held_for_redirection boolean not null default false;

