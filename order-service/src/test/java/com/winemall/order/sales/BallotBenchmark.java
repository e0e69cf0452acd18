package com.winemall.order.sales;

import static com.winemall.order.sales.SalePlanJson.plan;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.SaleId;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.test.TestClock;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Draws 1,000 bottles among 20,000 and among 200,000 entries, while a customer orders from the
/// shelf ten times a second. It is run by hand.
@OrderServiceTest
class BallotBenchmark {

    private static final int BOTTLES = 1_000;
    private static final int ENTRIES = Integer.getInteger("winemall.ballot.entries", 200_000);

    private final JdbcClient jdbc;
    @AutoClose private final Shop shop;
    @AutoClose private final Merchant merchant;

    BallotBenchmark(@LocalServerPort int port, JdbcClient jdbc) {
        this.jdbc = jdbc;
        shop = new Shop(port);
        merchant = new Merchant(shop.admin, jdbc);
    }

    @Test
    @Timeout(600)
    void ten_times_the_entries_take_at_most_twelve_times_as_long() {
        // The first draw warms the JVM up.
        draw(ENTRIES / 20);

        long small = draw(ENTRIES / 10);
        long large = draw(ENTRIES);

        assertThat(large).isLessThanOrEqualTo(12 * small);
    }

    /// @return the milliseconds from the time of the draw until all winners have their orders
    private long draw(int entries) {
        var ballot = merchant.opened(plan().quantity(BOTTLES).ballot(false));
        for (int i = 0; i < 20; i++) {
            jdbc.sql(
                            """
                            insert into ballot_entry (offer_id, customer_id, person, units, accepts_fewer, entered_at)
                            select :offer, id, encode(sha256((:offer || ':' || id)::bytea), 'hex'), '{1}', false, now()
                            from (select gen_random_uuid() as id from generate_series(1, :count)) as customer
                            """)
                    .param("offer", ballot.value())
                    .param("count", entries / 20)
                    .update();
        }
        List<Long> orders = new ArrayList<>();
        long listing = whileSelling(ballot, "listClosesAt", "LISTED", orders);
        skipAnnouncement(ballot);
        long drawing = whileSelling(ballot, "drawAt", "DRAWN", orders);
        assertThat(
                        jdbc.sql("select count(*) from sale_order where offer_id = ?")
                                .param(ballot.value())
                                .query(Integer.class)
                                .single())
                .isEqualTo(BOTTLES);
        // No saga replies here, so the ballot would go on waiting during the next measurement.
        jdbc.sql("update sale set deleted_at = now() where id = ?").param(ballot.value()).update();

        var memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        Collections.sort(orders);
        System.out.printf(
                "%d entries: listed in %d ms, drawn in %d ms; %d orders meanwhile, median %d ms, slowest %d ms; heap afterwards %d of %d MB%n",
                entries,
                listing,
                drawing,
                orders.size(),
                orders.get(orders.size() / 2),
                orders.getLast(),
                memory.getHeapMemoryUsage().getUsed() >> 20,
                memory.getHeapMemoryUsage().getMax() >> 20);
        return drawing;
    }

    /// The list's hash reaches 200,000 entrants in the first seven minutes of the hour before a
    /// real draw. The clock skips that hour here, so the cursor moves to the last entrant, too.
    private void skipAnnouncement(SaleId ballot) {
        jdbc.sql(
                        """
                        update ballot
                        set progress = jsonb_set(progress, '{cursor,after}',
                                (select to_jsonb(max(person)) from ballot_entry where offer_id = :offer))
                        where offer_id = (select id from sale where id = :offer for no key update)
                        """)
                .param("offer", ballot.value())
                .update();
    }

    private long whileSelling(SaleId ballot, String term, String stage, List<Long> orders) {
        var due = merchant.timeOf(ballot, term);
        // An advance to the time itself would wait for the work that is to be measured.
        TestClock.RUNNING.advanceTo(due.minusSeconds(1));
        await().until(() -> TestClock.now().isAfter(due));
        long start = System.nanoTime();
        await().atMost(Duration.ofMinutes(5))
                .until(() -> {
                    var customer = shop.newCustomer();
                    long sent = System.nanoTime();
                    customer.order(Shop.ALMAVIVA, 1).expect(202);
                    orders.add(millisSince(sent));
                    return merchant.stageOf(ballot).equals(stage);
                });
        return millisSince(start);
    }

    private static long millisSince(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos).toMillis();
    }
}
