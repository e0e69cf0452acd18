package com.winemall.order.shop;

import static com.winemall.order.PassingTime.awaitAsTimePasses;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import com.winemall.order.OrderServiceTest;
import com.winemall.order.PollingGateway;
import com.winemall.order.Shop;
import com.winemall.order.providers.InMemoryPaymentProvider;
import com.winemall.order.providers.client.ProviderGuard;
import com.winemall.starter.jobs.PollingJob;
import com.winemall.test.TestClock;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

@OrderServiceTest
class StopIT {

    @AutoClose private final Shop shop;
    private final JdbcClient jdbc;
    private final DataLossGate gate;
    private final StopTracker stops;
    private final PollingGateway gateway;

    StopIT(
            @LocalServerPort int port,
            JdbcClient jdbc,
            DataLossGate gate,
            StopTracker stops,
            PollingGateway gateway) {
        this.gateway = gateway;
        this.shop = new Shop(port);
        this.jdbc = jdbc;
        this.gate = gate;
        this.stops = stops;
    }

    @AfterEach
    void sellAgain() {
        gateway.isUp = true;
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
        var deadline =
                await().until(
                                () -> shop.get(order).time("paymentDueAt"),
                                TestClock.now()::isBefore);
        sellAgain();

        assertThat(deadline).isAfter(TestClock.now().plus(Duration.ofMinutes(4)));
        shop.pay(order);
    }

    @Test
    void an_outage_is_added_to_a_deadline_before_that_is_due() {
        var order = shop.paymentRequested();
        var before = shop.get(order).time("paymentDueAt");
        TestClock.RUNNING.advance(Duration.ofMinutes(2));

        missHeartbeatsFor(Duration.ofMinutes(1));
        gateway.poll();
        stops.refresh();
        var outage = stops.current().past().getLast();
        var length = Duration.between(outage.stoppedAt(), outage.resumedAt());

        assertThat(length).isBetween(Duration.ofSeconds(60), Duration.ofSeconds(75));
        assertThat(await().until(() -> shop.get(order).time("paymentDueAt"), before::isBefore))
                .isEqualTo(before.plus(length));
    }

    @Test
    void no_order_expires_while_no_gateway_is_running(
            @Autowired @Qualifier("orderTimeoutJob") PollingJob timeouts,
            @Autowired TransactionOperations transaction) {
        var order = shop.paymentRequested();
        gateway.isUp = false;
        stops.refresh();

        TestClock.RUNNING.advance(Duration.ofHours(2));
        transaction.execute(_ -> timeouts.handleDue(timeouts.batchMax()));
        missHeartbeatsFor(Duration.ofSeconds(10));
        stops.refresh();
        gateway.isUp = true;

        await().until(() -> shop.get(order).time("paymentDueAt"), TestClock.now()::isBefore);
        shop.pay(order);
    }

    @Test
    void a_failed_request_is_an_outage_only_if_the_provider_fails_the_probe_too(
            @Autowired ProviderGuard guard,
            @Autowired InMemoryPaymentProvider provider,
            @Autowired PaymentAvailability availability) {
        Runnable failRequest =
                () ->
                        assertThatIllegalStateException()
                                .isThrownBy(() ->
                                        guard.call(() -> {
                                            throw new IllegalStateException("HTTP 500");
                                        }));

        failRequest.run();
        assertThat(availability.check()).isTrue();

        provider.isLedgerDown = true;
        try {
            failRequest.run();
            await().until(() -> !availability.check());
            missHeartbeatsFor(Duration.ofSeconds(10));
            await().until(() -> stops.current().ongoingSince() != null && stops.current().goesOn());
        } finally {
            provider.isLedgerDown = false;
        }
    }

    private void missHeartbeatsFor(Duration time) {
        jdbc.sql(
                        """
                        update shop_uptime set served_until = served_until - make_interval(secs => :seconds),
                                               marked_at = marked_at - make_interval(secs => :seconds)
                        """)
                .param("seconds", time.toSeconds())
                .update();
    }
}
