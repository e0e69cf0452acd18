package com.winemall.order.sales.core.rules;

import static com.winemall.order.sales.core.rules.StoredSale.END;
import static com.winemall.order.sales.core.rules.StoredSale.ID;
import static com.winemall.order.sales.core.rules.StoredSale.KIM;
import static com.winemall.order.sales.core.rules.StoredSale.LEE;
import static com.winemall.order.sales.core.rules.StoredSale.NOON;
import static com.winemall.order.sales.core.rules.StoredSale.PRICE;
import static com.winemall.order.sales.core.rules.StoredSale.STAFF;
import static com.winemall.order.sales.core.rules.StoredSale.WINE;
import static com.winemall.order.sales.core.rules.StoredSale.open;
import static com.winemall.order.sales.core.rules.StoredSale.plan;
import static com.winemall.order.sales.core.rules.StoredSale.planned;
import static com.winemall.order.sales.core.sale.SaleKind.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.product.AllotmentCommand.AllotStock;
import com.winemall.contracts.reply.AllotmentReply.StockAllotted;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.sales.core.allocation.AllocationRequest;
import com.winemall.order.sales.core.sale.Safeguards;
import com.winemall.order.sales.core.sale.SaleCancellation;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.core.sale.SaleRejection;
import com.winemall.order.sales.core.sale.SaleStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/// What only releases do.
class ReleaseRulesTest {

    @Test
    void a_release_requests_its_units_shortly_before_it_opens() {
        var stored = planned(RELEASE).earmarked(5);

        assertThat(stored.sale.dueAt()).isEqualTo(NOON.minusSeconds(5));
        assertThat(stored.whenDue().allotted().sale.dueAt()).isEqualTo(END);
        assertThat(stored.pool).containsExactly("prepared", "opens at " + NOON);
    }

    @Test
    void a_wider_lottery_needs_the_units_earlier_and_is_not_cut_short() {
        var stored =
                planned(RELEASE).then(it -> it.planning().replan(withWideLottery())).earmarked(5);

        assertThat(stored.sale.dueAt()).isEqualTo(NOON.minusSeconds(65));
        assertThat(stored.whenDue().allotted().change(LockedSale::open)).isPresent();
    }

    @Test
    void a_lottery_whose_lots_wait_is_neither_closed_nor_made_smaller() {
        var stored = planned(RELEASE).then(it -> it.planning().replan(withWideLottery()));
        stored.earmarked(5).whenDue().allotted().hasWaitingCustomers = true;
        var smaller = stored.sale.plan().withQuantity(1);

        assertThat(stored.<Optional<SaleRejection>>change(it -> it.planning().replan(smaller)))
                .containsInstanceOf(SaleRejection.AgainstEntrants.class);
        assertThat(stored.<Optional<SaleRejection>>change(it -> it.offer.rules().close()))
                .containsInstanceOf(SaleRejection.AgainstEntrants.class);

        stored.hasWaitingCustomers = false;
        assertThat(stored.<Optional<SaleRejection>>change(it -> it.planning().replan(smaller)))
                .isEmpty();
        assertThat(stored.<Optional<SaleRejection>>change(it -> it.offer.rules().close()))
                .isEmpty();
    }

    @Test
    void an_early_opening_without_enough_stock_returns_to_the_plan() {
        var stored = planned(RELEASE).then(LockedSale::open);

        assertThat(stored.sale.opensAt()).isEqualTo(stored.now);
        assertThat(stored.rejected(4).sale.opensAt()).isEqualTo(NOON);
        assertThat(stored.sale.status()).isEqualTo(SaleStatus.SCHEDULED);
    }

    @Test
    void a_paused_release_is_not_opened_and_an_open_one_is_not_deleted() {
        var stored = open(RELEASE);

        assertThat(stored.change(LockedSale::open)).isEmpty();
        stored.isPoolPaused = true;
        assertThat(stored.change(LockedSale::open)).isPresent();
        assertThat(stored.<Optional<SaleRejection>>change(it -> it.cancelling().delete(STAFF)))
                .contains(new SaleRejection.StillOpen());
        assertThat(
                        stored.then(LockedSale::close)
                                .<Optional<SaleRejection>>change(
                                        it -> it.cancelling().delete(STAFF)))
                .contains(new SaleRejection.StillOpen());
    }

    @Test
    void a_new_end_waits_for_the_units_that_were_requested_with_it() {
        var later = END.plusSeconds(60);
        var requested = plan(8).between(NOON, later);
        var stored = open(RELEASE).then(it -> it.planning().replan(requested));

        assertThat(stored.sale.plan()).isEqualTo(plan(5).orPayableWithin(stored.timeToPay));
        assertThat(stored.allotted().then(it -> it.planning().replan(requested)).sale.plan())
                .isEqualTo(requested.orPayableWithin(stored.timeToPay));
        assertThat(stored.pool).endsWith("grown by 3", "closes at " + later);
        assertThat(stored.sale.dueAt()).isEqualTo(later);
    }

    @Test
    void the_end_stays_if_the_pool_has_closed_first() {
        var stored = open(RELEASE);
        stored.isPoolClosed = true;

        assertThat(
                        stored.<Optional<SaleRejection>>change(it ->
                                it.planning().replan(plan(5).between(NOON, END.plusSeconds(60)))))
                .isPresent();
        assertThat(stored.sale.plan().endsAt()).isEqualTo(END);
    }

    @Test
    void a_closed_release_waits_for_its_admissions_and_then_for_undecided_orders() {
        var stored =
                open(RELEASE).then(it -> it.planning().replan(plan(8))).then(LockedSale::close);
        var late =
                new StockAllotted(
                        stored.last(AllotStock.class).commandId(), ID, 8, PRICE, null, null);
        stored.hasUndecidedOrders = true;

        assertThat(stored.pool).endsWith("closed");
        assertThat(stored.sale.status()).isEqualTo(SaleStatus.CLOSING);
        assertThat(stored.<Boolean>change(it -> it.allotment().apply(late))).isFalse();
        assertThat(
                        stored.then(locked -> locked.closing().admissionsStored())
                                .whenDue()
                                .sale
                                .status())
                .isEqualTo(SaleStatus.SETTLED);
        stored.hasUndecidedOrders = false;
        assertThat(
                        stored.whenDue()
                                .then(locked -> locked.closing().admissionsStored())
                                .sale
                                .status())
                .isEqualTo(SaleStatus.RETURNING);
    }

    @Test
    void a_cancellation_notifies_no_customer_while_admissions_are_being_stored() {
        var stored = open(RELEASE);
        stored.participants.add(KIM);
        stored.cancellable.add(new OrderId(new UUID(4, 1)));

        stored.then(it -> it.cancelling().cancel("Corked.")).tick().tick();

        assertThat(stored.cancellable).isEmpty();
        assertThat(stored.notices).isEmpty();
        assertThat(stored.sale.cancellation())
                .isEqualTo(new SaleCancellation("Corked.", NOON, null, 0, NOON.plusSeconds(1)));
    }

    @Test
    void the_oldest_requests_get_units_round_robin_within_their_limits() {
        var stored = open(RELEASE);
        stored.openRequests.addAll(List.of(request(KIM, 9), request(LEE, 1)));
        stored.unitsLeft = new SaleRecordRepository.UnitsLeft(5, false);
        stored.unitsAllowed = 3;

        stored.ended();

        assertThat(stored.orders)
                .extracting(
                        Order::customerId,
                        each -> each.bill().units(),
                        each -> each.terms().origin())
                .containsExactly(
                        tuple(KIM, 3, OrderOrigin.ALLOCATION_REQUEST),
                        tuple(LEE, 1, OrderOrigin.ALLOCATION_REQUEST));
        assertThat(stored.decidedRequests)
                .extracting(AllocationRequest::granted)
                .containsExactly(3, 1);
        assertThat(stored.sale.status()).isEqualTo(SaleStatus.SETTLED);
        assertThat(stored.whenDue().sale.status()).isEqualTo(SaleStatus.RETURNING);
    }

    @Test
    void a_request_of_a_customer_who_may_not_order_has_had_its_turn() {
        var stored = open(RELEASE);
        stored.openRequests.add(request(KIM, 2));
        stored.unitsLeft = new SaleRecordRepository.UnitsLeft(5, false);
        stored.unitsAllowed = 0;

        stored.ended();

        assertThat(stored.orders).isEmpty();
        assertThat(stored.decidedRequests).containsExactly(request(KIM, 2));
    }

    @Test
    void open_requests_wait_for_units_only_while_some_may_come_back() {
        var stored = open(RELEASE);
        stored.openRequests.add(request(KIM, 2));
        stored.unitsLeft = new SaleRecordRepository.UnitsLeft(0, true);

        assertThat(stored.ended().sale.status()).isEqualTo(SaleStatus.SETTLED);
        stored.unitsLeft = new SaleRecordRepository.UnitsLeft(0, false);
        assertThat(stored.whenDue().sale.status()).isEqualTo(SaleStatus.RETURNING);
        assertThat(stored.decidedRequests).isEmpty();
    }

    private static AllocationRequest request(CustomerId customer, int quantity) {
        return new AllocationRequest(customer.value(), ID, customer, quantity, NOON, null, null);
    }

    private static SalePlan withWideLottery() {
        var safeguards = new Safeguards(Duration.ofSeconds(61), null, null, null);
        return new SalePlan(
                "Noon",
                WINE,
                5,
                PRICE,
                NOON,
                END,
                1,
                false,
                null,
                List.of(),
                null,
                safeguards,
                null,
                List.of(),
                0,
                null);
    }
}
