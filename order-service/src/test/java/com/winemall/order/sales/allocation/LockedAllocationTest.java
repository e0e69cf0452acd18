package com.winemall.order.sales.allocation;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.EventId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.QueueEvent.AllocationOffered;
import com.winemall.contracts.product.AllotmentCommand.EarmarkStock;
import com.winemall.contracts.reply.AllotmentReply.AllotmentRejected;
import com.winemall.contracts.reply.AllotmentReply.StockAllotted;
import com.winemall.contracts.reply.AllotmentReply.StockEarmarked;
import com.winemall.order.orders.core.OrderTimes;
import com.winemall.order.sales.EventStatus;
import com.winemall.order.sales.EventTimes;
import com.winemall.order.sales.allocation.LockedAllocation.Placing;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class LockedAllocationTest {

    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
    private static final Duration A_WHILE = Duration.ofSeconds(5);
    private static final long PRICE = 29_000;
    private static final EventId ID = new EventId(new UUID(1, 1));
    private static final ProductId WINE = new ProductId(new UUID(2, 1));
    private static final CustomerId KIM = new CustomerId(new UUID(3, 1));
    private static final Leftover FOR_A_RELEASE =
            new Leftover(Leftover.Destination.RELEASE, new EventId(new UUID(1, 2)));

    private EventStatus release = EventStatus.OPEN;

    @Test
    void a_removed_customer_keeps_the_order_and_nothing_else() {
        var allocation = open(Leftover.FOR_SALE);
        list(allocation, Map.of(KIM, 3));
        allocation.take(KIM, 2, null);
        allocation.wish(KIM, 6);

        list(allocation, Map.of());
        list(allocation, Map.of());

        assertThat(allocation.notices()).hasExactlyElementsOfTypes(AllocationOffered.class);
        assertThat(allocation.take(KIM, 1, null))
                .isEqualTo(new Placing.Refused(new Refusal.NoShare()));
        assertThat(allocation.wish(KIM, 1)).contains(new Refusal.NoShare());
        allocation.close();
        assertThat(allocation.placedOrders()).hasSize(1);
    }

    @Test
    void a_removed_customer_can_be_listed_again() {
        var allocation = open(Leftover.FOR_SALE);
        list(allocation, Map.of(KIM, 2));
        allocation.take(KIM, 2, null);
        list(allocation, Map.of());

        list(allocation, Map.of(KIM, 2));

        assertThat(allocation.notices()).hasSize(2).last().isInstanceOf(AllocationOffered.class);
        assertThat(allocation.wish(KIM, 1)).isEmpty();
    }

    @Test
    void too_few_units_are_earmarked() {
        var allocation = asking(Leftover.FOR_SALE);

        allocation.apply(
                new AllotmentRejected(allocation.commands().getLast().commandId(), ID, 5, 4));

        var earmark = (EarmarkStock) allocation.commands().getLast();
        assertThat(earmark.quantity()).isEqualTo(5);
        assertThat(allocation.current().status()).isEqualTo(AllocationStatus.SHORT);
        allocation.handleDue();
        assertThat(allocation.apply(new StockEarmarked(earmark.commandId(), ID, 4))).isFalse();
        allot(allocation, 5);
        assertThat(allocation.current().status()).isEqualTo(AllocationStatus.OPEN);
    }

    @Test
    void the_rest_for_a_release_that_has_ended_waits_for_staff() {
        var allocation = open(FOR_A_RELEASE);
        release = EventStatus.CLOSING;

        allocation.close();

        assertThat(allocation.current().status()).isEqualTo(AllocationStatus.KEPT);
        allocation.choose(Leftover.FOR_SALE);
        assertThat(allocation.current().status()).isEqualTo(AllocationStatus.RETURNING);
    }

    @Test
    void the_rest_waits_for_a_release_that_is_getting_its_own_units() {
        var allocation = open(FOR_A_RELEASE);
        release = EventStatus.ALLOTTING;

        allocation.close();

        assertThat(allocation.current().status()).isEqualTo(AllocationStatus.GRANTING);
        release = EventStatus.OPEN;
        allocation.handleDue();
        assertThat(allocation.current().status()).isEqualTo(AllocationStatus.RETURNING);
    }

    @Test
    void units_that_were_asked_for_before_the_end_go_to_the_wishes() {
        var allocation = open(Leftover.FOR_SALE);
        list(allocation, Map.of(KIM, 1));
        allocation.wish(KIM, 9);
        assertThat(allocation.replan(plan(8))).isEmpty();

        allocation.close();

        assertThat(allocation.take(KIM, 1, null))
                .isEqualTo(new Placing.Refused(new Refusal.Ended(NOW)));
        assertThat(allocation.placedOrders()).isEmpty();
        allot(allocation, 8);
        assertThat(allocation.holdings().ordered(KIM, LogEntry.Action.GRANTED)).isEqualTo(8);
    }

    private LockedAllocation asking(Leftover leftover) {
        var context =
                new LockedAllocation.Context(
                        NOW,
                        UUID::randomUUID,
                        new EventTimes(A_WHILE, A_WHILE, A_WHILE, A_WHILE, A_WHILE),
                        new OrderTimes(A_WHILE, A_WHILE, A_WHILE, A_WHILE, A_WHILE, A_WHILE),
                        _ -> release);
        var allocation =
                new LockedAllocation(
                        Allocation.planned(ID, plan(5), leftover, NOW),
                        new Holdings(List.of(), List.of()),
                        context);
        allocation.handleDue();
        return allocation;
    }

    private LockedAllocation open(Leftover leftover) {
        var allocation = asking(leftover);
        allot(allocation, 5);
        return allocation;
    }

    private static AllocationPlan plan(int quantity) {
        return new AllocationPlan(
                "Spring", WINE, quantity, PRICE, NOW.minusSeconds(60), NOW.plusSeconds(600), null);
    }

    private static void allot(LockedAllocation allocation, int quantity) {
        var asked = allocation.commands().getLast().commandId();
        assertThat(allocation.apply(new StockAllotted(asked, ID, quantity, PRICE))).isTrue();
    }

    private static void list(LockedAllocation allocation, Map<CustomerId, Integer> rows) {
        assertThat(allocation.setList(new LinkedHashMap<>(rows), "merchant")).isEmpty();
    }
}
