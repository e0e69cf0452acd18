package com.winemall.local.scale;

import java.util.List;
import java.util.UUID;

/// notification-service queues a confirmation for each paid order, and then sends some of them. The
/// stages take different locks, so delivery is paused during the first one.
final class EmailWorkload implements Workload {

    private static final Input EVENTS =
            new Input(
                    "order.events",
                    "notification-service.orders",
                    "OrderPaid",
                    SampleOrder::orderPaid);
    private static final String CONFIRMATIONS =
            "select count(*) from email where cause = any(?) and kind = 'ORDER_PAID'";
    private static final String UNSENT =
            "select count(*) from email where status in ('PENDING', 'SENDING')";

    /// Sending takes several times longer than queueing.
    private static final int QUEUED_PER_SENT = 4;

    @Override
    public List<Input> inputs() {
        return List.of(EVENTS);
    }

    @Override
    public void run(Backlog backlog, DatabaseClient database, StageTimer timer) {
        database.execute(
                """
                insert into customer (id, version, email, name, locale, deleted)
                select id, 1, id || '@example.com', 'Jane Roe', 'en', false
                from unnest(?::uuid[]) as id
                """,
                backlog.map(SampleOrder::customer));
        database.execute("update email_rate_limit set next_slot_at = now() + interval '1 hour'");

        timer.drain("emails queued", EVENTS, backlog);
        database.expect(backlog.size(), CONFIRMATIONS + " and status = 'PENDING'", backlog.ids());

        send(backlog.ids().subList(0, backlog.size() / QUEUED_PER_SENT), database, timer);
    }

    private static void send(List<UUID> orders, DatabaseClient database, StageTimer timer) {
        database.execute("delete from email where status = 'PENDING' and cause <> all(?)", orders);
        database.execute("vacuum analyze email");
        timer.time(
                "emails sent",
                orders.size(),
                () -> {
                    database.execute("update email_rate_limit set next_slot_at = now()");
                    Polling.until("all emails are sent", () -> database.count(UNSENT) == 0);
                });
        database.expect(
                orders.size(), CONFIRMATIONS + " and status = 'SENT' and sent_count = 1", orders);
    }
}
