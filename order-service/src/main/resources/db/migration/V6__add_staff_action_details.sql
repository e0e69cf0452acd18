alter table staff_action
    add column packing text,   -- see PackingStep
    add column refund  bigint; -- the sum of the refunds that were handled
