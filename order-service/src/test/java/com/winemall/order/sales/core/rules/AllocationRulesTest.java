package com.winemall.order.sales.core.rules;

import static com.winemall.order.sales.core.rules.StoredSale.END;
import static com.winemall.order.sales.core.rules.StoredSale.ID;
import static com.winemall.order.sales.core.rules.StoredSale.KIM;
import static com.winemall.order.sales.core.rules.StoredSale.LEE;
import static com.winemall.order.sales.core.rules.StoredSale.NOON;
import static com.winemall.order.sales.core.rules.StoredSale.PRICE;
import static com.winemall.order.sales.core.rules.StoredSale.STAFF;
import static com.winemall.order.sales.core.rules.StoredSale.open;
import static com.winemall.order.sales.core.rules.StoredSale.plan;
import static com.winemall.order.sales.core.rules.StoredSale.planned;
import static com.winemall.order.sales.core.sale.SaleKind.ALLOCATION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.order.SaleNotice;
import com.winemall.contracts.order.SaleNotice.AllocationEnding;
import com.winemall.contracts.order.SaleNotice.AllocationOffered;
import com.winemall.contracts.order.SaleNotice.AllocationRequestNotGranted;
import com.winemall.contracts.order.SaleNotice.AllocationWithdrawn;
import com.winemall.contracts.product.AllotmentCommand.ReturnAllotment;
import com.winemall.order.orders.core.fulfilment.ClosedDays;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.sales.core.allocation.AllocationLogEntry;
import com.winemall.order.sales.core.allocation.AllocationLogEntry.Action;
import com.winemall.order.sales.core.allocation.AllocationOrder;
import com.winemall.order.sales.core.allocation.Share;
import com.winemall.order.sales.core.sale.Leftover;
import com.winemall.order.sales.core.sale.SaleRejection;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.sales.core.shares.AllocationOrderResult;
import com.winemall.order.sales.core.shares.LockedShare;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/// What only allocations do.
class AllocationRulesTest {

    private static final Leftover FOR_A_RELEASE =
            new Leftover(Leftover.Destination.RELEASE, new SaleId(new UUID(1, 2)));
    private static final Leftover FOR_STAFF = new Leftover(Leftover.Destination.STAFF, null);

    private final StoredSale stored = open(ALLOCATION);

    @Test
    void an_allocation_gets_its_units_at_once_and_sends_its_offers_at_its_start() {
        var early = planned(ALLOCATION).earmarked(5).allotted();
        early.list(Map.of(KIM, 2));

        assertThat(early.notices).isEmpty();
        assertThat(
                        early.<AllocationOrderResult>changeShare(
                                KIM, it -> it.take(Map.of(StoredSale.ID, 1), null)))
                .isEqualTo(new AllocationOrderResult.Rejected(new SaleRejection.NotOpen(NOON)));
        assertThat(early.whenDue().notices)
                .containsExactly(
                        new AllocationOffered(
                                ID,
                                KIM,
                                1,
                                "Noon",
                                List.of(
                                        new SaleNotice.OfferedShare(
                                                StoredSale.WINE,
                                                StoredSale.TITLE,
                                                2,
                                                PRICE,
                                                null,
                                                750)),
                                null,
                                END,
                                NOON,
                                null));
        assertThat(early.ended().returned(5).log)
                .extracting(AllocationLogEntry::action, AllocationLogEntry::quantity)
                .containsExactly(
                        tuple(Action.ALLOTTED, 5),
                        tuple(Action.LISTED, 2),
                        tuple(Action.OPENED, 2),
                        tuple(Action.ENDED, 5),
                        tuple(Action.RETURNED, 5));
    }

    @Test
    void the_offer_of_cases_says_how_many_bottles_a_case_has() {
        var cases = planned(ALLOCATION).earmarked(5);
        cases.packSize = 6;
        cases.allotted().list(Map.of(KIM, 2));

        assertThat(cases.whenDue().notices)
                .containsExactly(
                        new AllocationOffered(
                                ID,
                                KIM,
                                1,
                                "Noon",
                                List.of(
                                        new SaleNotice.OfferedShare(
                                                StoredSale.WINE,
                                                StoredSale.TITLE,
                                                2,
                                                PRICE,
                                                6,
                                                4_500)),
                                null,
                                END,
                                NOON,
                                null));
    }

    @Test
    void an_allocation_that_is_opened_early_starts_then() {
        var early = planned(ALLOCATION).earmarked(5).allotted().then(LockedSale::open);

        assertThat(early.sale.plan().startsAt()).isEqualTo(early.now);
        assertThat(early.sale.opensAt()).isEqualTo(early.now);
        assertThat(early.sale.offersShares(early.now)).isTrue();
    }

    @Test
    void customers_who_have_not_decided_are_reminded_and_again_before_a_later_end() {
        stored.list(Map.of(KIM, 2, LEE, 2));
        stored.changeShare(LEE, LockedShare::decline);
        stored.notices.clear();

        assertThat(stored.whenDue().now).isEqualTo(NOON.plusSeconds(1_800));
        assertThat(stored.sale.dueAt()).isEqualTo(END);
        stored.then(it -> it.planning().replan(plan(5).between(NOON, END.plusSeconds(600))))
                .whenDue();

        assertThat(stored.notices)
                .extracting(SaleNotice::customerId, SaleNotice::getClass)
                .containsExactly(
                        tuple(KIM, AllocationEnding.class),
                        tuple(KIM, AllocationOffered.class),
                        tuple(KIM, AllocationEnding.class));
    }

    @Test
    void customers_with_units_left_to_take_are_notified_of_an_early_end() {
        stored.list(Map.of(KIM, 2, LEE, 2));
        take(KIM, 1);
        take(LEE, 2);
        stored.notices.clear();

        assertThat(stored.then(LockedSale::close).notices)
                .extracting(SaleNotice::customerId, SaleNotice::getClass)
                .containsExactly(tuple(KIM, SaleNotice.AllocationWithdrawn.class));
    }

    @Test
    void a_lost_offer_is_sent_again_to_its_customer_alone_and_only_until_the_end() {
        stored.list(Map.of(KIM, 2, LEE, 2));
        stored.notices.clear();

        stored.then(it -> it.list().resendOffers(Set.of(LEE)));
        stored.at(END).then(it -> it.list().resendOffers(Set.of(KIM)));

        assertThat(stored.notices)
                .hasOnlyElementsOfType(AllocationOffered.class)
                .extracting(SaleNotice::customerId)
                .containsExactly(LEE);
    }

    @Test
    void a_request_that_the_stock_has_lost_is_made_again_under_a_new_id() {
        for (var it : List.of(planned(ALLOCATION), stored)) {
            var lost = it.commands.getLast();
            it.commands.clear();

            it.then(locked -> locked.allotment().resendRequest());

            assertThat(it.commands).singleElement().hasSameClassAs(lost);
            assertThat(it.commands.getFirst().commandId()).isNotEqualTo(lost.commandId());
        }
    }

    @Test
    void the_log_shows_staff_what_became_of_each_offer() {
        stored.list(Map.of(KIM, 2, LEE, 3));
        stored.log.clear();

        stored.changeShare(LEE, LockedShare::decline);
        stored.whenDue();
        stored.changeShare(KIM, it -> it.request(StoredSale.ID, 1));
        take(KIM, 1);
        stored.list(Map.of(KIM, 2));
        stored.list(Map.of());

        assertThat(stored.log)
                .extracting(
                        AllocationLogEntry::action,
                        AllocationLogEntry::customerId,
                        AllocationLogEntry::quantity)
                .containsExactly(
                        tuple(Action.DECLINED, LEE, 3),
                        tuple(Action.REMINDED, KIM, 2),
                        tuple(Action.REQUESTED, KIM, 1),
                        tuple(Action.TAKEN, KIM, 1),
                        tuple(Action.UNLISTED, LEE, 0),
                        tuple(Action.UNLISTED, KIM, 0));
    }

    @Test
    void a_customer_who_has_declined_can_still_take_the_share() {
        stored.list(Map.of(KIM, 2));
        stored.changeShare(KIM, LockedShare::decline);

        assertThat(take(KIM, 1)).isInstanceOf(AllocationOrderResult.Placed.class);

        assertThat(stored.shares.get(KIM).declined()).isFalse();
    }

    @Test
    void after_the_end_a_customer_can_only_withdraw_a_request() {
        stored.list(Map.of(KIM, 2));
        stored.changeShare(KIM, it -> it.request(StoredSale.ID, 1));
        stored.at(END);

        var declined = stored.changeShare(KIM, LockedShare::decline);
        var raised = stored.changeShare(KIM, it -> it.request(StoredSale.ID, 2));
        var withdrawn = stored.changeShare(KIM, it -> it.request(StoredSale.ID, 0));

        assertThat(declined).contains(new SaleRejection.Ended(END));
        assertThat(raised).contains(new SaleRejection.Ended(END));
        assertThat(withdrawn).isEmpty();
        assertThat(stored.shares.get(KIM).requested()).isZero();
    }

    @Test
    void units_that_staff_assign_count_against_the_request() {
        stored.list(Map.of(KIM, 0, LEE, 1));
        request(KIM, 2);
        request(LEE, 2);

        stored.change(it -> it.list().grantManually(KIM, 2, STAFF));

        assertThat(stored.balances().deal(2)).isEqualTo(Map.of(LEE, 2));
    }

    @Test
    void a_raised_share_counts_against_the_request_and_an_unchanged_one_does_not() {
        stored.list(Map.of(KIM, 1));
        request(KIM, 3);

        stored.list(Map.of(KIM, 3));
        stored.list(Map.of(KIM, 3));

        assertThat(stored.balances().deal(2)).isEqualTo(Map.of(KIM, 1));
    }

    @Test
    void a_request_survives_a_share_that_is_lowered_and_restored() {
        stored.list(Map.of(KIM, 2));
        request(KIM, 2);

        stored.list(Map.of(KIM, 0));
        assertThat(stored.shares.get(KIM).requested()).isEqualTo(2);
        stored.list(Map.of(KIM, 2));

        assertThat(stored.balances().deal(3)).isEqualTo(Map.of(KIM, 2));
    }

    @Test
    void a_request_returns_when_a_raise_is_taken_back() {
        stored.list(Map.of(KIM, 1));
        request(KIM, 2);

        stored.list(Map.of(KIM, 5));
        assertThat(stored.shares.get(KIM).requested()).isZero();
        stored.list(Map.of(KIM, 2));

        assertThat(stored.balances().deal(3)).isEqualTo(Map.of(KIM, 1));
    }

    @Test
    void an_unpaid_grant_leaves_the_share_open_and_an_unpaid_order_of_the_share_does_not() {
        stored.list(Map.of(KIM, 2));
        stored.change(it -> it.list().grantManually(KIM, 1, STAFF));

        assertThat(checkOrder(KIM)).isEmpty();
        take(KIM, 1);

        assertThat(checkOrder(KIM))
                .contains(new SaleRejection.AlreadyOrdered(stored.orders.getLast().id()));
    }

    @Test
    void a_grant_is_refused_if_another_one_was_made_since_the_list_was_read() {
        stored.list(Map.of(KIM, 1));
        request(KIM, 4);
        stored.change(it -> it.list().grantOnce(KIM, 2, 0, STAFF));

        AllocationOrderResult second = stored.change(it -> it.list().grantOnce(KIM, 2, 0, STAFF));
        AllocationOrderResult deliberate =
                stored.change(it -> it.list().grantOnce(KIM, 1, 2, STAFF));

        assertThat(second)
                .isEqualTo(
                        new AllocationOrderResult.Rejected(new SaleRejection.GrantedMeanwhile(2)));
        assertThat(deliberate).isInstanceOf(AllocationOrderResult.Placed.class);
        assertThat(stored.orders).extracting(it -> it.bill().units()).containsExactly(2, 1);
    }

    @Test
    void a_removed_customer_stays_removed_when_the_list_repeats_what_was_ordered() {
        stored.list(Map.of(KIM, 2, LEE, 1));
        take(KIM, 1);
        stored.list(Map.of(LEE, 1));

        stored.list(Map.of(KIM, 1, LEE, 2));

        assertThat(stored.balances().isListed(KIM)).isFalse();
        assertThat(stored.notices).filteredOn(it -> it.customerId().equals(KIM)).hasSize(1);
    }

    @Test
    void a_list_promises_no_more_than_there_is_and_no_less_than_was_taken() {
        stored.list(Map.of(KIM, 3));
        take(KIM, 2);
        stored.change(it -> it.list().grantManually(LEE, 1, STAFF));

        assertThat(stored.list(Map.of(KIM, 5))).contains(new SaleRejection.TooFewUnits(5, 4));
        assertThat(stored.list(Map.of(KIM, 1))).contains(new SaleRejection.LessThanTaken(0, 2));
        assertThat(stored.list(Map.of(KIM, 4))).isEmpty();
        assertThat(
                        stored.<AllocationOrderResult>change(
                                it -> it.list().grantManually(LEE, 1, STAFF)))
                .isEqualTo(new AllocationOrderResult.Rejected(new SaleRejection.TooFewUnits(1, 0)));
        assertThat(stored.at(END).list(Map.of(KIM, 2)))
                .containsInstanceOf(SaleRejection.WrongStatus.class);
    }

    @Test
    void a_planned_allocation_does_not_shrink_below_its_list() {
        var early = planned(ALLOCATION);
        early.list(Map.of(KIM, 4));

        assertThat(early.<Optional<SaleRejection>>change(it -> it.planning().replan(plan(3))))
                .contains(new SaleRejection.TooFewUnits(4, 3));
        assertThat(early.<Optional<SaleRejection>>change(it -> it.planning().replan(plan(4))))
                .isEmpty();
    }

    @Test
    void a_share_is_taken_in_parts_and_again_when_its_order_has_ended() {
        stored.list(Map.of(KIM, 3));
        assertThat(take(KIM, 4))
                .isEqualTo(
                        new AllocationOrderResult.Rejected(
                                new SaleRejection.MoreThanTheShare(StoredSale.WINE, 3)));
        take(KIM, 2);
        var first = stored.orders.getLast();

        assertThat(first.terms().origin()).isEqualTo(OrderOrigin.SHARE);
        assertThat(take(KIM, 1))
                .isEqualTo(
                        new AllocationOrderResult.Rejected(
                                new SaleRejection.AlreadyOrdered(first.id())));
        stored.states.put(first.id(), AllocationOrder.State.ENDING);
        assertThat(take(KIM, 2))
                .isEqualTo(
                        new AllocationOrderResult.Rejected(new SaleRejection.UnitsNotReleased()));
        stored.states.put(first.id(), AllocationOrder.State.ENDED);
        assertThat(take(KIM, 3)).isInstanceOf(AllocationOrderResult.Placed.class);
        stored.states.put(stored.orders.getLast().id(), AllocationOrder.State.PAID);
        assertThat(take(KIM, 1))
                .isEqualTo(
                        new AllocationOrderResult.Rejected(
                                new SaleRejection.AlreadyOrdered(stored.orders.getLast().id())));
    }

    @Test
    void a_repeated_request_gets_the_same_order() {
        stored.list(Map.of(KIM, 3));
        var first = stored.changeShare(KIM, it -> it.take(Map.of(StoredSale.ID, 2), "key"));

        assertThat(
                        stored.<AllocationOrderResult>changeShare(
                                KIM, it -> it.take(Map.of(StoredSale.ID, 2), "key")))
                .isEqualTo(first);
        assertThat(
                        stored.<AllocationOrderResult>changeShare(
                                KIM, it -> it.take(Map.of(StoredSale.ID, 1), "key")))
                .isEqualTo(new AllocationOrderResult.Rejected(new SaleRejection.KeyReused()));
        assertThat(stored.orders).hasSize(1);
    }

    @Test
    void a_removed_customer_keeps_the_order_and_nothing_else() {
        stored.list(Map.of(KIM, 3));
        take(KIM, 2);
        request(KIM, 6);

        stored.list(Map.of());
        stored.list(Map.of());

        assertThat(stored.notices).hasExactlyElementsOfTypes(AllocationOffered.class);
        assertThat(stored.log).filteredOn(it -> it.action() == Action.UNLISTED).hasSize(1);
        assertThat(take(KIM, 1))
                .isEqualTo(new AllocationOrderResult.Rejected(new SaleRejection.NoShare()));
        assertThat(request(KIM, 1)).contains(new SaleRejection.NoShare());
        assertThat(stored.ended().orders).hasSize(1);
    }

    @Test
    void a_removed_customer_can_be_listed_again() {
        stored.list(Map.of(KIM, 2));
        take(KIM, 2);
        stored.list(Map.of());

        stored.list(Map.of(KIM, 3));

        assertThat(stored.notices).hasSize(2).last().isInstanceOf(AllocationOffered.class);
        assertThat(request(KIM, 1)).isEmpty();
    }

    @Test
    void a_deleted_allocation_withdraws_its_offers_and_transfers_nothing() {
        stored.then(it -> it.closing().choose(FOR_A_RELEASE)).list(Map.of(KIM, 2));

        stored.change(it -> it.cancelling().delete(STAFF));

        assertThat(stored.notices)
                .hasExactlyElementsOfTypes(AllocationOffered.class, AllocationWithdrawn.class);
        assertThat(stored.shares).isEmpty();
        assertThat(stored.last(ReturnAllotment.class).targetReleaseId()).isNull();
    }

    @Test
    void the_leftover_for_a_release_that_has_ended_waits_for_staff() {
        stored.transferTarget = SaleStatus.CLOSING;

        assertThat(stored.then(it -> it.closing().choose(FOR_A_RELEASE)).ended().sale.status())
                .isEqualTo(SaleStatus.KEPT);
        assertThat(stored.then(it -> it.closing().choose(Leftover.FOR_SALE)).sale.status())
                .isEqualTo(SaleStatus.RETURNING);
    }

    @Test
    void the_leftover_waits_for_a_release_that_is_getting_its_own_units() {
        stored.transferTarget = SaleStatus.ALLOTTING;
        assertThat(stored.then(it -> it.closing().choose(FOR_A_RELEASE)).ended().sale.status())
                .isEqualTo(SaleStatus.SETTLED);

        stored.transferTarget = SaleStatus.OPEN;

        assertThat(stored.whenDue().last(ReturnAllotment.class).targetReleaseId())
                .isEqualTo(FOR_A_RELEASE.targetReleaseId());
    }

    @Test
    void an_allocation_closes_when_staff_have_given_its_whole_leftover_away() {
        stored.then(it -> it.closing().choose(FOR_STAFF))
                .ended()
                .change(it -> it.list().grantManually(KIM, 5, STAFF));

        assertThat(stored.orders)
                .extracting(each -> each.terms().origin())
                .containsExactly(OrderOrigin.STAFF);
        assertThat(stored.sale.status()).isEqualTo(SaleStatus.SETTLED);
        stored.states.put(stored.orders.getLast().id(), AllocationOrder.State.PAID);
        assertThat(stored.whenDue().sale.status()).isEqualTo(SaleStatus.RETURNING);
    }

    @Test
    void the_leftover_that_is_kept_for_staff_can_be_written_off() {
        stored.then(it -> it.closing().choose(FOR_STAFF))
                .ended()
                .then(it -> it.planning().writeOff(4, "Dropped"));

        assertThat(
                        stored.<AllocationOrderResult>change(
                                it -> it.list().grantManually(KIM, 2, STAFF)))
                .isEqualTo(new AllocationOrderResult.Rejected(new SaleRejection.TooFewUnits(2, 1)));
        assertThat(stored.then(it -> it.planning().writeOff(1, "Dropped")).sale.status())
                .isEqualTo(SaleStatus.RETURNING);
    }

    @Test
    void units_that_were_requested_before_the_end_go_to_the_requests() {
        stored.list(Map.of(KIM, 1));
        request(KIM, 9);
        stored.then(it -> it.planning().replan(plan(8))).ended();

        assertThat(take(KIM, 1))
                .isEqualTo(new AllocationOrderResult.Rejected(new SaleRejection.Ended(NOON)));
        assertThat(stored.orders).isEmpty();

        assertThat(stored.allotted().orders)
                .extracting(each -> each.bill().units(), each -> each.terms().origin())
                .containsExactly(tuple(8, OrderOrigin.ALLOCATION_REQUEST));
        assertThat(request(KIM, 0)).contains(new SaleRejection.RequestGranted());
    }

    @Test
    void a_customer_whose_request_got_nothing_is_notified() {
        stored.list(Map.of(KIM, 5, LEE, 0));
        take(KIM, 5);
        stored.states.put(stored.orders.getLast().id(), AllocationOrder.State.PAID);
        request(LEE, 1);

        assertThat(stored.ended().notices.getLast())
                .isEqualTo(
                        new AllocationRequestNotGranted(
                                ID, LEE, 3, "Noon", NOON, StoredSale.TITLE));
    }

    @Test
    void a_cancelled_allocation_grants_and_gives_nothing_and_its_leftover_goes_on_sale() {
        stored.then(it -> it.closing().choose(FOR_STAFF)).list(Map.of(KIM, 1, LEE, 1));
        request(KIM, 2);
        take(LEE, 1);

        stored.then(it -> it.cancelling().cancel("Corked."));

        assertThat(take(KIM, 1)).isInstanceOf(AllocationOrderResult.Rejected.class);
        assertThat(
                        stored.<AllocationOrderResult>change(
                                it -> it.list().grantManually(LEE, 1, STAFF)))
                .isInstanceOf(AllocationOrderResult.Rejected.class);
        assertThat(stored.<Optional<SaleRejection>>change(it -> it.closing().choose(FOR_STAFF)))
                .isPresent();
        stored.states.put(stored.orders.getFirst().id(), AllocationOrder.State.ENDED);
        assertThat(stored.tick().whenDue().sale.status()).isEqualTo(SaleStatus.RETURNING);
        assertThat(stored.orders).hasSize(1);
        assertThat(stored.notices).doesNotHaveAnyElementsOfTypes(AllocationRequestNotGranted.class);
    }

    @Test
    void a_holiday_moves_the_end_once_and_customers_who_have_not_decided_are_notified() {
        stored.list(Map.of(KIM, 2, LEE, 2));
        take(LEE, 2);
        stored.notices.clear();
        var closed = NOON.plusSeconds(600);
        stored.closedDays =
                new ClosedDays(
                        List.of(
                                ClosedDays.Period.holiday(
                                        closed, closed.plus(Duration.ofDays(5)))));

        stored.at(closed).then(LockedSale::skipClosedDays).then(LockedSale::skipClosedDays);

        var end = END.plus(Duration.ofDays(5));
        assertThat(stored.sale.plan().endsAt()).isEqualTo(end);
        assertThat(stored.notices)
                .containsExactly(
                        new AllocationOffered(
                                ID,
                                KIM,
                                3,
                                "Noon",
                                List.of(
                                        new SaleNotice.OfferedShare(
                                                StoredSale.WINE,
                                                StoredSale.TITLE,
                                                2,
                                                PRICE,
                                                null,
                                                750)),
                                null,
                                end,
                                closed,
                                null));
    }

    @Test
    void a_share_does_not_lapse_during_a_holiday_even_if_the_end_was_not_moved_before() {
        stored.list(Map.of(KIM, 2));
        var opens = NOON.plus(Duration.ofDays(5));
        stored.closedDays = new ClosedDays(List.of(ClosedDays.Period.holiday(NOON, opens)));

        stored.at(END).tick().at(opens);

        assertThat(take(KIM, 2)).isInstanceOf(AllocationOrderResult.Placed.class);
    }

    @Test
    void units_that_an_ended_order_has_written_off_are_not_offered_again() {
        stored.list(Map.of(KIM, 3));
        take(KIM, 1);

        stored.states.put(stored.orders.getFirst().id(), AllocationOrder.State.WRITTEN_OFF);

        assertThat(take(KIM, 3))
                .isEqualTo(
                        new AllocationOrderResult.Rejected(
                                new SaleRejection.MoreThanTheShare(StoredSale.WINE, 2)));
        assertThat(stored.ended().sale.status()).isEqualTo(SaleStatus.RETURNING);
    }

    @Test
    void a_cancelled_allocation_is_deleted_only_after_its_customers_were_notified() {
        stored.list(Map.of(KIM, 1));
        stored.then(it -> it.cancelling().cancel("Corked."));

        assertThat(stored.<Optional<SaleRejection>>change(it -> it.cancelling().delete(STAFF)))
                .contains(new SaleRejection.StillOpen());
        assertThat(
                        stored.tick()
                                .<Optional<SaleRejection>>change(
                                        it -> it.cancelling().delete(STAFF)))
                .isEmpty();
    }

    @Test
    void a_customer_who_is_given_bottles_does_not_join_the_list() {
        var open = StoredSale.open(ALLOCATION).promising(2);

        open.change(it -> it.list().grantManually(LEE, 1, StoredSale.STAFF));

        assertThat(open.shares.get(LEE)).isEqualTo(Share.of(LEE, 1, 0).unlisted(1, 0));
    }

    @Test
    void the_log_has_the_larger_quantity_once_it_is_allotted() {
        var open = StoredSale.open(ALLOCATION).then(it -> it.planning().replan(StoredSale.plan(8)));

        assertThat(open.allotted().log)
                .filteredOn(it -> it.action() == Action.ALLOTTED)
                .map(AllocationLogEntry::quantity)
                .containsExactly(5, 8);
    }

    @Test
    void the_holdings_include_only_the_customers_of_the_allocation() {
        var balances = StoredSale.open(ALLOCATION).promising(2).balances();

        assertThat(balances.include(KIM)).isTrue();
        assertThat(balances.include(LEE)).isFalse();
    }

    @Test
    void the_log_has_a_smaller_quantity_at_once() {
        var open = StoredSale.open(ALLOCATION).then(it -> it.planning().writeOff(2, "Dropped"));

        assertThat(open.log)
                .filteredOn(it -> it.action() == Action.ALLOTTED)
                .map(AllocationLogEntry::quantity)
                .containsExactly(5, 3);
    }

    @Test
    void a_rejected_list_names_the_row_that_has_less_than_was_taken() {
        var open = StoredSale.open(ALLOCATION);
        open.list(Map.of(KIM, 2, LEE, 2));
        open.changeShare(LEE, it -> it.take(Map.of(ID, 2), null));

        assertThat(open.list(Map.of(KIM, 2, LEE, 1)))
                .contains(new SaleRejection.LessThanTaken(1, 2));
    }

    @Test
    void a_customer_who_is_not_on_the_list_cannot_decline_a_wine() {
        var open = StoredSale.open(ALLOCATION).promising(2);

        var rejection = open.changeShare(LEE, it -> it.declineItem(ID));

        assertThat(rejection).contains(new SaleRejection.NoShare());
    }

    private AllocationOrderResult take(CustomerId customer, int quantity) {
        return stored.changeShare(customer, it -> it.take(Map.of(StoredSale.ID, quantity), null));
    }

    private Optional<SaleRejection> checkOrder(CustomerId customer) {
        return stored.changeShare(customer, it -> it.rules().checkOrder());
    }

    private Optional<SaleRejection> request(CustomerId customer, int quantity) {
        return stored.changeShare(customer, it -> it.request(StoredSale.ID, quantity));
    }
}
