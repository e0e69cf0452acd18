package com.winemall.order.orders.core.rules;

import static com.winemall.order.orders.core.Refusals.heldFor;
import static com.winemall.order.orders.core.Refusals.refusedFor;
import static com.winemall.order.orders.core.StoredOrder.BY_CUSTOMER;
import static com.winemall.order.orders.core.StoredOrder.PARCEL;
import static com.winemall.order.orders.core.StoredOrder.TO_ADDRESS;
import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.contracts.pricing.DeliveryPrice;
import com.winemall.contracts.pricing.DeliveryRate;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.actions.ActionRules;
import com.winemall.order.orders.core.actions.Obstacle;
import com.winemall.order.orders.core.billing.AmountOwed;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.order.Checkout;
import com.winemall.order.orders.core.order.MoneyEntry;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.refunds.Refund;
import com.winemall.order.orders.core.rules.FulfilmentRules.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BoxRulesTest {

    private static final Order.Cancellation BY_STAFF =
            new Order.Cancellation(CancelReason.OPERATOR, null);

    private final StoredOrder first =
            anOrder(TO_ADDRESS).after(StoredOrder.completed(2, 0, 3_000)).paid();
    private final StoredOrder second = another(11, StoredOrder.CUSTOMER);
    private final StoredOrder third = another(12, StoredOrder.CUSTOMER);

    @Test
    void three_orders_pay_one_delivery_and_are_packed_shipped_and_delivered_together() {
        add(second, first);
        assertThat(second.event(OrderEvent.OrderAddedToBox.class).boxId())
                .isEqualTo(first.order.id());
        add(third, first);
        second.paid();
        third.paid();

        assertThat(all()).map(it -> it.payment.amount()).containsExactly(83_000L, 80_000L, 80_000L);
        assertThat(does(third, it -> it.ship(PARCEL)))
                .satisfies(refusedFor(Obstacle.BOX_NOT_PACKED));

        does(second, BoxRules::pack);
        does(third, it -> it.ship(PARCEL));
        assertThat(third.batch.events())
                .hasSize(3)
                .hasOnlyElementsOfType(OrderEvent.OrderShipped.class);
        assertThat(all()).map(it -> it.order.handover().shipment()).containsOnly(PARCEL);

        does(first, BoxRules::deliver);
        assertThat(all()).map(it -> it.order.status()).containsOnly(OrderStatus.DELIVERED);
        does(first, BoxRules::undoDelivery);
        does(second, BoxRules::undoShipment);
        assertThat(all()).map(it -> it.order.status()).containsOnly(OrderStatus.PREPARING);
    }

    @Test
    void a_claimed_box_is_held_and_taken_back_as_a_whole() {
        add(second, first);
        second.paid();
        var member = new CustomerId(new UUID(0, 77));
        first.then(it -> it.guest().claimFor(member));

        second.then(it -> {
            it.box().changeAddress(TO_ADDRESS.withNote("Give it to Lee"), false);
            it.guest().reviewRedirection(null);
        });
        assertThat(List.of(first, second))
                .map(it -> it.order.hold())
                .containsOnly(FulfilmentHold.REDIRECTED);
        first.then(it -> it.guest().takeBackFor(StoredOrder.CUSTOMER, StoredOrder.day(1)));

        assertThat(List.of(first, second))
                .map(it -> tuple(it.order.customerId(), it.order.fulfilment(), it.order.hold()))
                .containsOnly(tuple(StoredOrder.CUSTOMER, TO_ADDRESS, null));
    }

    @Test
    void
            a_claimed_order_to_which_the_account_has_added_its_own_waits_for_staff_instead_of_going_back() {
        var member = new CustomerId(new UUID(0, 77));
        first.then(it -> it.guest().claimFor(member));
        add(another(13, member), first);

        first.then(it -> it.guest().takeBackFor(StoredOrder.CUSTOMER, StoredOrder.day(1)));

        assertThat(first.order.customerId()).isEqualTo(member);
        assertThat(first.order.hold()).isEqualTo(FulfilmentHold.REDIRECTED);
    }

    @Test
    void a_postponed_box_takes_further_orders_and_is_packed_from_its_day_on() {
        var day = StoredOrder.day(10);
        does(first, it -> it.postpone(day));
        add(second, first);
        second.paid();
        does(
                first,
                it -> {
                    it.sendToCellar();
                    return it.pack();
                });

        assertThat(first.order.handover().inCellarSince()).isNull();
        first.at(day.minusSeconds(1)).then(it -> it.holds().endPostponementIfDue());
        for (var member : List.of(first, second)) {
            assertThat(does(member, BoxRules::pack)).satisfies(heldFor(FulfilmentHold.POSTPONED));
        }

        List.of(first, second)
                .forEach(member -> member.at(day).then(it -> it.holds().endPostponementIfDue()));
        does(first, BoxRules::pack);
        assertThat(does(second, it -> it.ship(PARCEL))).isInstanceOf(Outcome.Done.class);
        assertThat(does(first, it -> it.postpone(day)))
                .satisfies(refusedFor(Obstacle.WRONG_STATUS));
    }

    @Test
    void postponing_takes_the_whole_box_back_from_the_cellar_and_lifting_the_date_does_not() {
        add(second, first);
        second.paid();
        does(first, BoxRules::sendToCellar);
        does(first, it -> it.postpone(null));
        assertThat(second.order.handover().inCellarSince()).isNotNull();

        does(second, it -> it.postpone(StoredOrder.day(10)));

        assertThat(first.order.handover().inCellarSince()).isNull();
        assertThat(second.order.handover().inCellarSince()).isNull();
        add(third, first);
        assertThat(third.order.handover().boxId()).isEqualTo(first.order.id());
    }

    @Test
    void a_switch_to_pickup_ends_a_postponement() {
        does(first, it -> it.postpone(StoredOrder.day(10)));

        does(first, it -> it.switchTo(Fulfilment.pickup(StoredOrder.STORE.id())));

        assertThat(first.order.hold()).isNull();
        assertThat(does(first, it -> it.postpone(StoredOrder.day(10))))
                .satisfies(refusedFor(Obstacle.NOT_FOR_DELIVERY));
    }

    @Test
    void an_order_that_staff_add_joins_the_box_when_it_is_priced() {
        var added = addition().after(StoredOrder.completed(2, 0, 0));

        assertThat(added.order.handover().boxId()).isEqualTo(first.order.id());
        assertThat(added.order.total()).isEqualTo(80_000);
        assertThat(added.batch.events()).hasOnlyElementsOfType(OrderEvent.OrderAddedToBox.class);
    }

    @Test
    void an_addition_that_misses_its_box_is_asked_to_pay_for_its_own_delivery() {
        var added = addition();
        does(first, BoxRules::pack);

        added.after(StoredOrder.completed(2, 0, 0));

        assertThat(added.order.handover().boxId()).isNull();
        assertThat(added.event(OrderEvent.PaymentRequestRevised.class).amount()).isEqualTo(83_000);
        assertThat(does(first, BoxRules::expectAddition)).satisfies(refusedFor(Obstacle.IN_CELLAR));
    }

    @Test
    void an_order_that_shares_its_box_is_not_switched_to_pickup() {
        add(second, first);
        var pickup = Fulfilment.pickup(StoredOrder.STORE.id());

        var outcome = does(first, it -> it.switchTo(pickup));

        assertThat(outcome).satisfies(refusedFor(Obstacle.BOX_SHARED));
    }

    @Test
    void after_a_data_loss_a_box_can_be_packed_but_does_not_leave() {
        add(second, first);
        second.paid();
        first.isShippingStopped = true;

        assertThat(does(first, BoxRules::pack)).isInstanceOf(Outcome.Done.class);
        assertThat(does(first, it -> it.ship(PARCEL)))
                .satisfies(refusedFor(Obstacle.SHIPPING_STOPPED));
        assertThat(second.order.status()).isEqualTo(OrderStatus.PREPARING);
    }

    @Test
    void a_box_is_packed_again_when_one_of_its_orders_has_lost_bottles() {
        add(second, first);
        second.paid();
        does(first, BoxRules::pack);

        second.refund(StoredOrder.BAROLO, 1, true);

        assertThat(does(first, it -> it.ship(PARCEL)))
                .satisfies(refusedFor(Obstacle.BOX_NOT_PACKED));
        does(first, BoxRules::pack);
        assertThat(does(first, it -> it.ship(PARCEL))).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void an_added_order_pays_no_delivery_when_it_becomes_smaller() {

        add(second, first);

        second.cancel(StoredOrder.BY_CUSTOMER, StoredOrder.BAROLO, 1);

        assertThat(second.order.bill().total()).isEqualTo(60_000);
    }

    @Test
    void a_cancelled_order_pays_the_delivery_that_it_had_made_free_until_the_box_is_empty() {
        add(second, first);
        second.paid();
        assertThat(first.payment.refunded()).isEqualTo(3_000);

        second.cancelled().afterResponse(new PaymentProvider.RefundDue(80_000));
        assertThat(AmountOwed.of(List.of(first.order, second.order)).values())
                .map(AmountOwed::amount)
                .containsExactlyInAnyOrder(80_000L, 3_000L);
        first.cancelled();

        assertThat(second.refunds.values()).map(Refund::amount).containsExactly(77_000L, 3_000L);
        assertThat(second.order.billing().keptForBox()).isZero();
    }

    @Test
    void an_added_order_pays_for_the_larger_parcel_and_gets_that_back_when_the_box_shrinks() {
        var rate =
                new DeliveryRate(
                        null,
                        List.of(new DeliveryPrice(5, 3_000), new DeliveryPrice(12, 5_000)),
                        null);
        first.then(it -> it.order().setDeliveryRate(rate));
        add(second, first);
        assertThat(second.paid().payment.amount()).isEqualTo(82_000);

        second.cancel(BY_CUSTOMER, StoredOrder.BAROLO, 1);

        assertThat(second.payment.refunded()).isEqualTo(22_000);
    }

    @Test
    void only_an_own_paid_order_that_is_not_packed_and_not_itself_added_takes_another() {
        assertThat(add(second, third)).satisfies(refusedFor(Obstacle.WRONG_STATUS));
        assertThat(add(second, second)).satisfies(refusedFor(Obstacle.WRONG_STATUS));
        assertThat(add(another(13, new CustomerId(new UUID(9, 9))), first))
                .isEqualTo(new Outcome.UnknownBox());
        add(second, first);
        assertThat(add(third, second.paid())).satisfies(refusedFor(Obstacle.ADDED_TO_BOX));
        does(first, BoxRules::pack);
        assertThat(add(third, first)).satisfies(refusedFor(Obstacle.IN_CELLAR));
        third.assertUnchanged();
    }

    @Test
    void an_order_that_is_paid_after_the_packing_stops_the_box_until_it_is_packed_too() {
        add(second, first);
        does(first, BoxRules::pack);
        second.paid();

        assertThat(does(first, it -> it.ship(PARCEL)))
                .satisfies(refusedFor(Obstacle.BOX_NOT_PACKED));
        does(first, BoxRules::pack);
        does(first, it -> it.ship(PARCEL));

        assertThat(second.order.status()).isEqualTo(OrderStatus.SHIPPING);
    }

    @Test
    void an_unpaid_order_does_not_leave_with_the_box() {
        add(second, first);

        does(first, BoxRules::pack);
        does(first, it -> it.ship(PARCEL));

        assertThat(first.order.status()).isEqualTo(OrderStatus.SHIPPING);
        assertThat(second.order.status()).isEqualTo(OrderStatus.NOTPAYED);
    }

    @Test
    void a_box_is_packed_again_after_one_of_its_orders_is_cancelled() {
        add(second, first);
        does(second.paid(), BoxRules::pack);

        second.then(it -> it.cancel(BY_STAFF));

        assertThat(does(first, it -> it.ship(PARCEL)))
                .satisfies(refusedFor(Obstacle.BOX_NOT_PACKED));
    }

    @Test
    void an_order_on_hold_stops_its_box_until_it_is_taken_out() {
        add(second, first);
        does(second.paid(), BoxRules::pack);
        second.then(it -> it.holds().holdForReview());

        assertThat(does(first, it -> it.ship(PARCEL))).satisfies(heldFor(FulfilmentHold.REVIEW));
        does(first, BoxRules::unpack);
        does(first, BoxRules::pack);
        does(first, it -> it.ship(PARCEL));

        assertThat(first.order.status()).isEqualTo(OrderStatus.SHIPPING);
        assertThat(second.order.status()).isEqualTo(OrderStatus.PREPARING);
    }

    @Test
    void a_box_does_not_reveal_the_hold_for_a_blocked_mailbox_and_still_obeys_it() {
        first.then(it -> it.holds().holdForBlockedMailbox());

        add(second, first);
        second.paid();

        assertThat(second.order.handover().boxId()).isEqualTo(first.order.id());
        assertThat(does(first, BoxRules::pack)).satisfies(heldFor(FulfilmentHold.BLOCKED_MAILBOX));
    }

    @Test
    void a_customer_gets_no_free_delivery_by_cancelling_the_first_order() {
        add(second, first);
        add(third, first);
        second.paid();
        var everything =
                List.of(
                        new OrderLine(StoredOrder.ALMAVIVA, 2),
                        new OrderLine(StoredOrder.BAROLO, 1));

        first.cancelled().assertUnchanged();
        first.then(it -> it.adjustments().cancel(everything, BY_CUSTOMER)).assertUnchanged();
        second.cancelled();
        first.cancelled();

        assertThat(first.order.status()).isEqualTo(OrderStatus.CANCELLED);
        assertThat(third.order.handover().boxId()).isNull();
        assertThat(third.order.total()).isEqualTo(83_000);
    }

    @Test
    void only_staff_cancel_the_first_order_after_an_added_one_has_left_without_it() {
        add(second, first);
        first.then(it -> it.holds().holdForReview());
        does(second.paid(), BoxRules::pack);
        does(second, it -> it.ship(PARCEL));
        assertThat(second.order.status()).isEqualTo(OrderStatus.SHIPPING);

        first.cancelled().assertUnchanged();

        assertThat(first.then(it -> it.cancel(BY_STAFF)).order.status())
                .isEqualTo(OrderStatus.CANCELLED);
    }

    @Test
    void a_new_address_is_that_of_the_whole_box_and_an_unpaid_order_cannot_change_its_country() {
        var office =
                Fulfilment.delivery(
                        new Fulfilment.Address("Kim", "02", "06236", "Gangnam", null, "KR"));
        var abroad =
                Fulfilment.delivery(
                        new Fulfilment.Address("Kim", "02", "75001", "Paris", null, "FR"));
        add(second, first);

        assertThat(does(second, it -> it.changeAddress(abroad, false)))
                .isEqualTo(new Outcome.CountryIsFixed());
        does(second, it -> it.changeAddress(office, false));

        assertThat(second.event(OrderEvent.AddressChanged.class).orderId())
                .isEqualTo(first.order.id());
        assertThat(List.of(first, second)).map(it -> it.order.fulfilment()).containsOnly(office);
    }

    @Test
    void adding_an_order_again_changes_nothing_even_after_it_is_paid() {
        add(second, first);

        assertThat(add(second.paid(), first)).isInstanceOf(Outcome.Done.class);

        second.assertUnchanged();
        assertThat(add(second, third)).satisfies(refusedFor(Obstacle.WRONG_STATUS));
    }

    @Test
    void an_order_is_added_only_if_it_can_be_charged_without_its_delivery_cost() {
        var tooCheap = another(13, StoredOrder.CUSTOMER, 79_901);
        var justEnough = another(14, StoredOrder.CUSTOMER, 79_900);

        assertThat(add(tooCheap, first)).satisfies(refusedFor(Obstacle.BELOW_MINIMUM_CHARGE));
        assertThat(add(justEnough, first)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void a_new_address_reaches_the_unpaid_orders_of_a_box_but_not_the_cancelled_ones() {
        var office =
                Fulfilment.delivery(
                        new Fulfilment.Address("Kim", "02", "06236", "Gangnam", null, "KR"));
        add(second, first);
        add(third, first);
        third.cancelled();

        does(first, it -> it.changeAddress(office, false));

        assertThat(all())
                .map(it -> it.order.fulfilment())
                .containsExactly(office, office, TO_ADDRESS);
        does(second, it -> it.changeAddress(office, false));
        assertThat(second.batch.events()).isEmpty();
    }

    @Test
    void a_full_box_takes_no_further_order_even_if_its_orders_were_cancelled() {
        for (int count = 1; count < ActionRules.ORDERS_IN_BOX_MAX; count++) {
            var added = another(20 + count, StoredOrder.CUSTOMER);
            assertThat(add(added, first)).isInstanceOf(Outcome.Done.class);
            added.cancelled();
        }

        assertThat(add(second, first)).satisfies(refusedFor(Obstacle.BOX_FULL));
    }

    @ParameterizedTest
    @CsvSource({"3000, false", "3500, false", "23000, true"})
    void a_refund_of_the_delivery_that_is_missing_after_a_data_loss_is_not_made_again(
            long refunded, boolean includesBottle) {
        List<OrderLine> units =
                includesBottle ? List.of(new OrderLine(StoredOrder.BAROLO, 1)) : List.of();
        add(second, first);

        first.then(it -> it.repairs().keep(taken(83_000, refunded), units, true));
        second.then(it -> it.repairs().keep(taken(80_000, 0), List.of(), true));

        assertThat(second.order.status()).isEqualTo(OrderStatus.PREPARING);
        assertThat(second.batch.requestedRefunds()).isEmpty();
        assertThat(first.payment.refunded()).isEqualTo(refunded);
    }

    @Test
    void a_transfer_waits_for_the_payment_of_another_order_in_its_box() {
        add(second, first);
        add(third, first);
        var choice =
                new OfflinePaymentRules.Choice(
                        PaymentMethod.TRANSFER, Duration.ofDays(2), "1", null, null, null, null);
        var money =
                new OfflinePaymentRules.NewEntry(
                        new UUID(9, 9),
                        MoneyEntry.Kind.RECEIVED,
                        MoneyEntry.Means.TRANSFER,
                        80_000,
                        "Mina");
        second.then(it -> it.offlinePayment().choose(choice));
        third.authorized();

        second.then(it -> it.offlinePayment().record(money, false)).due();
        assertThat(second.order.status()).isEqualTo(OrderStatus.NOTPAYED);
        third.committed().afterResponse(new PaymentProvider.Captured());

        assertThat(second.due().committed().order.status()).isEqualTo(OrderStatus.PREPARING);
    }

    @Test
    void a_box_waits_for_a_payment_that_is_in_progress() {
        add(second, first);
        does(first, BoxRules::pack);
        second.paying();

        assertThat(does(first, it -> it.ship(PARCEL)))
                .satisfies(refusedFor(Obstacle.BOX_NOT_PACKED));
    }

    @Test
    void an_order_that_was_priced_for_another_zone_takes_no_other() {
        var rate = new DeliveryRate("Jeju", List.of(new DeliveryPrice(null, 3_000)), null);
        first.then(it -> it.order().setDeliveryRate(rate));

        assertThat(add(second, first)).satisfies(refusedFor(Obstacle.DELIVERY_NOT_PRICED));
    }

    @Test
    void an_order_that_got_its_address_from_staff_takes_no_other() {
        var unpriced = anOrder().paid().then(it -> it.box().changeAddress(TO_ADDRESS, true));
        assertThat(unpriced.order.fulfilment()).isEqualTo(TO_ADDRESS);

        assertThat(add(second, unpriced)).satisfies(refusedFor(Obstacle.DELIVERY_NOT_PRICED));
    }

    private static PaymentProvider.Intent taken(long amount, long refunded) {
        return new PaymentProvider.Intent(
                PaymentProvider.IntentStatus.CAPTURED,
                1,
                "pay_1",
                amount,
                refunded,
                StoredOrder.WON,
                Map.of(),
                List.of());
    }

    private List<StoredOrder> all() {
        return List.of(first, second, third);
    }

    private StoredOrder another(int id, CustomerId customer) {
        return another(id, customer, 0);
    }

    private StoredOrder another(int id, CustomerId customer, long discount) {
        var placed =
                Order.placed(
                        new OrderId(new UUID(0, id)),
                        customer,
                        anOrder().order.lines(),
                        WhenOutOfStock.CANCEL,
                        Checkout.NONE,
                        TO_ADDRESS,
                        StoredOrder.TIMES,
                        StoredOrder.NOON);
        return new StoredOrder(placed)
                .beside(first)
                .after(StoredOrder.completed(2, discount, 3_000));
    }

    private StoredOrder addition() {
        does(first, BoxRules::expectAddition);
        var placed =
                Order.placed(
                        new OrderId(new UUID(0, 20)),
                        StoredOrder.CUSTOMER,
                        anOrder().order.lines(),
                        WhenOutOfStock.CANCEL,
                        Checkout.NONE,
                        null,
                        StoredOrder.TIMES,
                        StoredOrder.NOON);
        placed.requestBoxOf(first.order);
        return new StoredOrder(placed).beside(first);
    }

    private static Outcome add(StoredOrder added, StoredOrder to) {
        return added.changeWith(to, it -> it.box().addTo(it.batch().get(to.order.id()).order()));
    }

    private static Outcome does(StoredOrder stored, Function<BoxRules, Outcome> rule) {
        return stored.change(it -> rule.apply(it.box()));
    }
}
