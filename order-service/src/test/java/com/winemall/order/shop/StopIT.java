package com.winemall.order.shop;

import static com.winemall.order.PassingTime.awaitAsTimePasses;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.product.ProductCommand;
import com.winemall.contracts.product.ProductCommand.ExtendHold;
import com.winemall.contracts.reply.ExtensionReply.HoldExtended;
import com.winemall.contracts.reply.OrderReply;
import com.winemall.contracts.topic.Topics;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.test.TestClock;
import com.winemall.test.TestTopic;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

@OrderServiceTest
class StopIT {

    @AutoClose
    private final TestTopic<ProductCommand> commands = TestTopic.open(Topics.PRODUCT_COMMANDS);

    @AutoClose private final TestTopic<OrderReply> replies = TestTopic.open(Topics.ORDER_REPLIES);
    @AutoClose private final Shop shop;
    private final JdbcClient jdbc;
    private final DataLossGate gate;
    private final StopTracker stops;

    StopIT(@LocalServerPort int port, JdbcClient jdbc, DataLossGate gate, StopTracker stops) {
        this.shop = new Shop(port);
        this.jdbc = jdbc;
        this.gate = gate;
        this.stops = stops;
    }

    @AfterEach
    void sellAgain() {
        jdbc.sql("delete from database_data_loss").update();
        awaitAsTimePasses().until(() -> stops.current().ongoingSince() == null);
    }

    @Test
    void an_order_whose_deadline_falls_into_a_stop_of_sales_can_be_paid_after_it() {
        var order = shop.paymentRequested();
        jdbc.sql("select record_data_loss()").query().singleRow();
        awaitAsTimePasses().until(gate::isSellingStopped);
        shop.customer.pay(order, "tok_ok").assertProblem(503, "SELLING_STOPPED");

        TestClock.RUNNING.advance(Duration.ofHours(2));
        var deadline = holdIsExtended(order);
        sellAgain();

        assertThat(deadline).isAfter(TestClock.now().plus(Duration.ofMinutes(4)));
        shop.pay(order);
    }

    @Test
    void an_outage_is_added_to_a_deadline_before_that_is_due() {
        var order = shop.paymentRequested();
        var before = shop.get(order).time("paymentDueAt");
        TestClock.RUNNING.advance(Duration.ofMinutes(2));

        jdbc.sql(
                        """
                        update shop_uptime set served_until = served_until - interval '1 minute',
                                               marked_at = marked_at - interval '1 minute'
                        """)
                .update();
        stops.refresh();
        var outage = stops.current().past().getLast();
        var length = Duration.between(outage.stoppedAt(), outage.resumedAt());

        assertThat(length).isBetween(Duration.ofSeconds(60), Duration.ofSeconds(75));
        assertThat(holdIsExtended(order)).isEqualTo(before.plus(length));
    }

    /// @return the new deadline
    private Instant holdIsExtended(OrderId order) {
        var before = shop.get(order).time("paymentDueAt");
        var command =
                (ExtendHold)
                        commands.await(it ->
                                it instanceof ExtendHold hold && hold.orderId().equals(order));
        replies.send(new HoldExtended(command.commandId(), order, command.until()));
        return await().until(() -> shop.get(order).time("paymentDueAt"), before::isBefore);
    }
}
