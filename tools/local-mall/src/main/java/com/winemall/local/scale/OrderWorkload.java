package com.winemall.local.scale;

import java.util.List;

/// order-service applies the saga's outcome to each pending order.
final class OrderWorkload implements Workload {

    private static final Input OUTCOMES =
            new Input(
                    "order.outcomes",
                    "order-service.orders",
                    "OrderCompleted",
                    SampleOrder::orderCompleted);

    @Override
    public List<Input> inputs() {
        return List.of(OUTCOMES);
    }

    @Override
    public void run(Backlog backlog, DatabaseClient database, StageTimer timer) {
        database.execute(
                """
                insert into customer_order (id, customer_id, lines, status, when_out_of_stock, version,
                    wait_until, placed_at, updated_at, delivery_rate, withdrawal_days)
                select id, customer, lines, 'PENDING', 'CANCEL', 1,
                    now(), now(), now(), '{"prices":[{"cost":0}]}', 7
                from unnest(?::uuid[], ?::uuid[], ?::jsonb[]) as placed (id, customer, lines)
                """,
                backlog.ids(),
                backlog.map(SampleOrder::customer),
                backlog.map(SampleOrder::storedLines));

        timer.drain("payments requested", OUTCOMES, backlog);

        database.expect(
                backlog.lines() * SampleOrder.PRICE,
                """
                select sum(subtotal) from customer_order
                where id = any(?::uuid[]) and status = 'NOTPAYED'
                """,
                backlog.ids());
    }
}
