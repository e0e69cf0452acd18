package com.winemall.orchestrator.saga;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.coupon.CouponCommand.CheckCoupon;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.contracts.product.StockCommand.CommitStock;
import com.winemall.contracts.topic.Topics;
import com.winemall.orchestrator.OrchestratorServiceTest;
import com.winemall.orchestrator.OtherServices;
import com.winemall.test.TestClock;
import com.winemall.test.kafka.OtherVersions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/// During a rolling update, other services run in an older or a newer version.
@OrchestratorServiceTest
class OtherVersionsIT {

    private final TestClock clock;
    private final OtherServices mall;
    private final Map<String, OrderPlaced> orders = new HashMap<>();

    OtherVersionsIT(TestClock clock) {
        this.clock = clock;
        this.mall = new OtherServices(clock);
    }

    @AfterAll
    void close() {
        mall.close();
    }

    @Test
    void events_of_other_versions_of_order_service_are_handled() {
        var rejected =
                OtherVersions.send(
                        Topics.ORDER_EVENTS, "order-orchestrator.saga-events", this::prepare);

        assertThat(rejected).isEmpty();
        // It may wait for stock, so its coupon is checked first.
        mall.awaitCommand(orders.get("OrderPlaced"), CheckCoupon.class);
        mall.awaitCommand(orders.get("PaymentAuthorized"), CommitStock.class);
    }

    @Test
    void replies_of_other_versions_of_participants_are_handled() {
        var rejected =
                OtherVersions.send(
                        Topics.ORCHESTRATOR_REPLIES,
                        "order-orchestrator.saga-replies",
                        this::prepare);

        assertThat(rejected).isEmpty();
        mall.awaitOutcome(orders.get("StockRejected"), OrderCanceled.class);
    }

    /// Brings the saga to a state in which the message is possible.
    private void prepare(String type, UUID id) {
        var order =
                new OrderPlaced(
                        new OrderId(id),
                        1,
                        OtherServices.someone(),
                        List.of(new OrderLine(OtherServices.WINE, 2)),
                        null,
                        null,
                        WhenOutOfStock.CANCEL,
                        null,
                        OtherServices.PAYMENT_WINDOW,
                        OtherServices.UNATTENDED_PAYMENT_WINDOW,
                        clock.instant().plus(Duration.ofDays(7)),
                        clock.instant(),
                        null,
                        "Asia/Seoul",
                        null,
                        null,
                        null,
                        null);
        orders.put(type, order);
        switch (type) {
            case "OrderPlaced" -> {}
            case "PaymentAuthorized", "PaymentTimedOut" ->
                    mall.bringTo(SagaState.ORDER_COMPLETED, order);
            default -> mall.bringTo(SagaState.CHECK_STOCK, order);
        }
    }
}
