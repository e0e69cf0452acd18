package com.winemall.order;

import com.winemall.order.shop.StopTracker;
import java.util.List;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/// Keeps what earlier tests have left behind from affecting the next one.
///
/// No saga and no product-service replies for their orders and sales, so each advance of the clock
/// would resend thousands of messages. These rows therefore never become due again.
final class TestIsolationExtension implements BeforeEachCallback {

    /// An ended order without a due time counts as acknowledged, so the time is only moved.
    private static final String NEVER = "'9000-01-01Z'";

    /// A row that a polling job has locked is left for the next time, which avoids deadlocks.
    private static final String MOVE =
            """
            update %1$s set %2$s = %3$s
            where ctid = any(array(
                select ctid from %1$s where %4$s for no key update skip locked))
            """;

    private static final List<String> STATEMENTS =
            List.of(
                    postpone("customer_order", "due_at"),
                    postpone("sale", "due_at"),
                    postpone("sale", "cancellation_due_at"),
                    MOVE.formatted(
                            "ballot",
                            "due_at",
                            NEVER,
                            "step <> 'DONE' and (due_at is null or due_at < " + NEVER + ")"),
                    // The audit reports an adjustment that has had a due time for more than a
                    // minute.
                    MOVE.formatted("order_adjustment", "due_at", "null", "due_at is not null"));

    private static String postpone(String table, String column) {
        return MOVE.formatted(table, column, NEVER, column + " < " + NEVER);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        var service = SpringExtension.getApplicationContext(context);
        service.getBean(ShortenedTimeouts.class).restore();
        // A stop of the last test must end before this one advances the clock.
        service.getBean(PollingGateway.class).poll();
        service.getBean(StopTracker.class).refresh();
        var jdbc = service.getBean(JdbcClient.class);
        STATEMENTS.forEach(it -> jdbc.sql(it).update());
    }
}
