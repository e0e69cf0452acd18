package com.winemall.order.orders.core.rules;

import static com.winemall.order.orders.core.Refusals.heldFor;
import static com.winemall.order.orders.core.Refusals.refusedFor;
import static com.winemall.order.orders.core.StoredOrder.ALMAVIVA;
import static com.winemall.order.orders.core.StoredOrder.BAROLO;
import static com.winemall.order.orders.core.StoredOrder.BY_CUSTOMER;
import static com.winemall.order.orders.core.StoredOrder.CUSTOMER;
import static com.winemall.order.orders.core.StoredOrder.ID;
import static com.winemall.order.orders.core.StoredOrder.NOON;
import static com.winemall.order.orders.core.StoredOrder.PARCEL;
import static com.winemall.order.orders.core.StoredOrder.STORE;
import static com.winemall.order.orders.core.StoredOrder.TOTAL;
import static com.winemall.order.orders.core.StoredOrder.TO_ADDRESS;
import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static com.winemall.order.orders.core.StoredOrder.completed;
import static com.winemall.order.orders.core.StoredOrder.dispute;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.AddressChanged;
import com.winemall.contracts.order.OrderEvent.OrderCollected;
import com.winemall.contracts.order.OrderEvent.OrderReady;
import com.winemall.contracts.order.OrderEvent.OrderShipped;
import com.winemall.contracts.order.Parcel;
import com.winemall.contracts.pricing.DeliveryRate;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.actions.Obstacle;
import com.winemall.order.orders.core.billing.AdjustOrder;
import com.winemall.order.orders.core.billing.DepartedUnits;
import com.winemall.order.orders.core.fulfilment.ClosedDays;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.fulfilment.Pickup;
import com.winemall.order.orders.core.fulfilment.Shipment;
import com.winemall.order.orders.core.fulfilment.StoreId;
import com.winemall.order.orders.core.order.FulfilmentSettings;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentProvider.Authorized;
import com.winemall.order.orders.core.payments.PaymentProvider.Captured;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeStatus;
import com.winemall.order.orders.core.pricing.Conditions;
import com.winemall.order.orders.core.pricing.VatRate;
import com.winemall.order.orders.core.refunds.WithdrawalPeriod;
import com.winemall.order.orders.core.rules.FulfilmentRules.Outcome;
import com.winemall.settings.delivery.Tariff;
import com.winemall.settings.law.ConsumerLaw;
import com.winemall.settings.sections.PickupOffer.PickupStore;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class FulfilmentRulesTest {

    private static final Fulfilment IN_STORE = Fulfilment.pickup(STORE.id());
    private static final Fulfilment TO_OFFICE =
            Fulfilment.delivery(new Fulfilment.Address("Kim", "010", "30128", "Sejong", null, "KR"))
                    .withNote("Ring twice");
    private static final String CODE = "012345";

    @Test
    void an_order_is_collected_with_its_code() {
        var it = anOrder(IN_STORE).paid();
        assertThat(does(it, locked -> locked.pickup().ready(new StoreId(ID.value()), CODE)))
                .isInstanceOf(Outcome.UnknownStore.class);
        assertThat(collect(it, CODE)).satisfies(refusedFor(Obstacle.WRONG_STATUS));

        assertThat(ready(it)).isInstanceOf(Outcome.Done.class);
        assertThat(it.event(OrderReady.class).code()).isEqualTo(CODE);
        assertThat(ready(it)).satisfies(refusedFor(Obstacle.WRONG_STATUS));
        assertThat(collect(it, CODE)).isInstanceOf(Outcome.Done.class);

        assertThat(it.batch.events()).containsExactly(new OrderCollected(ID, 7, CUSTOMER, NOON));
        assertThat(it.order)
                .extracting(
                        Order::status,
                        each -> each.progress().dueAt(),
                        each -> each.handover().receivedAt())
                .containsExactly(OrderStatus.COLLECTED, null, NOON);
        assertThat(it.order.handover().pickup().collection().staffName()).isEqualTo("Lee");
    }

    @Test
    void five_wrong_codes_pause_the_handover() {
        var it = anOrder().paid();
        ready(it);

        for (int i = 0; i < 5; i++) {
            assertThat(collect(it, "000000")).isEqualTo(new Outcome.WrongCode());
        }

        assertThat(it.batch.ordersToNotifyAbout()).isEmpty();
        assertThat(collect(it, CODE)).isEqualTo(new Outcome.TooManyWrongCodes(Pickup.PAUSE));
        assertThat(collect(it.at(NOON.plus(Pickup.PAUSE)), CODE)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void an_order_takes_only_the_method_that_its_customer_has_chosen() {
        assertThat(ready(anOrder(TO_ADDRESS).paid()))
                .satisfies(refusedFor(Obstacle.NOT_FOR_PICKUP));
        assertThat(ship(anOrder(IN_STORE).paid(), PARCEL))
                .satisfies(refusedFor(Obstacle.NOT_FOR_DELIVERY));
    }

    @Test
    void a_shipment_is_corrected_and_withdrawn_until_it_is_delivered() {
        var it = anOrder().paid();
        assertThat(does(it, locked -> locked.shipping().deliver()))
                .satisfies(refusedFor(Obstacle.WRONG_STATUS));
        assertThat(ship(it, PARCEL)).isInstanceOf(Outcome.Done.class);
        assertThat(it.event(OrderShipped.class).corrected()).isFalse();
        assertThat(ship(it, PARCEL)).isInstanceOf(Outcome.Done.class);
        it.assertUnchanged();
        ship(it, new Shipment("Vine Post", "2"));
        assertThat(it.event(OrderShipped.class).corrected()).isTrue();

        assertThat(does(it, locked -> locked.shipping().undoShipment()))
                .isInstanceOf(Outcome.Done.class);
        assertThat(it.order)
                .extracting(Order::status, each -> each.handover().shipment())
                .containsExactly(OrderStatus.PREPARING, null);
        ship(it, PARCEL);
        assertThat(does(it, locked -> locked.shipping().deliver()))
                .isInstanceOf(Outcome.Done.class);

        assertThat(it.order)
                .extracting(Order::status, each -> each.handover().receivedAt())
                .containsExactly(OrderStatus.DELIVERED, NOON);
        assertThat(List.of(ship(it, PARCEL), does(it, locked -> locked.shipping().undoShipment())))
                .allSatisfy(refusedFor(Obstacle.WRONG_STATUS));
    }

    @Test
    void an_order_on_hold_is_not_sent_or_handed_over() {
        var preparing = anOrder().paid().disputed(dispute(DisputeStatus.OPEN));
        var waiting = anOrder().paid();
        ready(waiting);
        waiting.disputed(dispute(DisputeStatus.OPEN));

        assertThat(List.of(ship(preparing, PARCEL), ready(preparing), collect(waiting, CODE)))
                .allSatisfy(heldFor(FulfilmentHold.DISPUTE));
    }

    @Test
    void an_order_that_was_paid_as_a_test_is_not_sent_or_made_ready() {
        var it = anOrder();
        it.mode = new PaymentMode("KRW", true);
        it.paid();

        assertThat(List.of(ship(it, PARCEL), ready(it)))
                .allSatisfy(heldFor(FulfilmentHold.TEST_PAYMENT));
    }

    @Test
    void until_its_payment_begins_an_order_can_be_sent_or_collected_at_what_that_costs() {
        var it = anOrder().paymentRequested();

        assertThat(choose(it, TO_ADDRESS)).isInstanceOf(Outcome.Done.class);
        assertThat(it.order.total()).isEqualTo(TOTAL + 3_000);
        choose(it, IN_STORE);
        assertThat(it.order.total()).isEqualTo(TOTAL);
        assertThat(choose(it.paying(), TO_ADDRESS)).satisfies(refusedFor(Obstacle.WRONG_STATUS));
    }

    @Test
    void without_its_delivery_an_order_has_to_cost_enough_to_be_charged() {
        assertThat(choose(anOrder().after(completed(2, 79_901, 3_000)), IN_STORE))
                .isInstanceOf(Outcome.BelowMinimumCharge.class);
        assertThat(choose(anOrder().after(completed(2, 79_900, 3_000)), IN_STORE))
                .isInstanceOf(Outcome.Done.class);
        assertThat(choose(anOrder().after(completed(2, 80_000, 3_000)), TO_ADDRESS))
                .isInstanceOf(Outcome.Done.class);
    }

    @Test
    void an_order_with_nothing_to_pay_gets_its_address_afterwards() {
        var it =
                anOrder()
                        .after(completed(2, 80_000, 0))
                        .afterResponse(new Authorized(null))
                        .committed()
                        .afterResponse(new Captured());
        it.fulfilment =
                new FulfilmentSettings(
                        false, true, Duration.ZERO, List.of(), Tariff.flat(3_000, null, List.of()));

        assertThat(choose(it, TO_ADDRESS)).isInstanceOf(Outcome.Done.class);

        assertThat(it.order)
                .extracting(Order::fulfilment, Order::total)
                .containsExactly(TO_ADDRESS, 0L);
        assertThat(choose(it, TO_ADDRESS)).satisfies(refusedFor(Obstacle.WRONG_STATUS));
    }

    @Test
    void switching_to_pickup_refunds_the_delivery_once() {
        var it = anOrder(TO_ADDRESS).after(StoredOrder.completed(2, 0, 3_000)).paid();

        switchTo(it, IN_STORE);

        assertThat(it.event(AddressChanged.class).storeName()).isEqualTo(STORE.name());
        switchTo(it, IN_STORE);
        it.assertUnchanged();
        switchTo(it, TO_ADDRESS);
        switchTo(it, IN_STORE);
        assertThat(it.order.total()).isEqualTo(80_000);
        assertThat(it.refunds.values()).extracting("amount").containsExactly(3_000L);
        assertThat(ready(it)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void switching_to_delivery_is_free_and_invalidates_the_pickup_code() {
        var it = anOrder(IN_STORE).paid();
        ready(it);

        switchTo(it, TO_ADDRESS);

        assertThat(it.order)
                .extracting(
                        Order::status,
                        Order::fulfilment,
                        Order::total,
                        each -> each.progress().dueAt())
                .containsExactly(OrderStatus.PREPARING, TO_ADDRESS, TOTAL, null);
        assertThat(collect(it, CODE)).satisfies(refusedFor(Obstacle.WRONG_STATUS));
    }

    @Test
    void an_unpaid_disputed_packed_or_delivered_order_is_not_switched() {
        var orders =
                List.of(
                        anOrder(TO_ADDRESS).paymentRequested(),
                        anOrder(TO_ADDRESS)
                                .paid()
                                .disputed(StoredOrder.dispute(DisputeStatus.OPEN)),
                        anOrder(TO_ADDRESS).paid().then(locked -> locked.box().pack()),
                        anOrder(TO_ADDRESS).delivered());

        assertThat(orders)
                .map(it -> switchTo(it, IN_STORE))
                .satisfiesExactly(
                        refusedFor(Obstacle.WRONG_STATUS),
                        refusedFor(Obstacle.ORDER_ON_HOLD),
                        refusedFor(Obstacle.ORDER_PACKED),
                        refusedFor(Obstacle.WRONG_STATUS));
        orders.forEach(StoredOrder::assertUnchanged);
    }

    private static Outcome switchTo(StoredOrder order, Fulfilment requested) {
        return order.change(locked -> locked.box().switchTo(requested));
    }

    @Test
    void the_address_changes_until_the_order_is_packed() {
        var it = anOrder(TO_ADDRESS).paid();

        assertThat(changeAddress(it, TO_OFFICE, false)).isInstanceOf(Outcome.Done.class);
        assertThat(it.event(AddressChanged.class).byStaff()).isFalse();
        assertThat(it.order)
                .extracting(
                        Order::fulfilment, Order::total, each -> each.handover().addressChangedAt())
                .containsExactly(TO_OFFICE, TOTAL, NOON);

        does(it, locked -> locked.shipping().pack());
        assertThat(changeAddress(it, TO_OFFICE, false)).isInstanceOf(Outcome.Done.class);
        it.assertUnchanged();
        assertThat(changeAddress(it, TO_ADDRESS, true))
                .satisfies(refusedFor(Obstacle.ORDER_PACKED));
        it.assertUnchanged();

        does(it, locked -> locked.shipping().unpack());
        changeAddress(it, TO_ADDRESS, true);
        assertThat(it.event(AddressChanged.class).byStaff()).isTrue();

        does(it, locked -> locked.shipping().pack());
        ship(it, PARCEL);
        assertThat(
                        List.of(
                                changeAddress(it, TO_OFFICE, true),
                                does(it, locked -> locked.shipping().pack()),
                                does(it, locked -> locked.shipping().unpack())))
                .allSatisfy(refusedFor(Obstacle.WRONG_STATUS));
    }

    @Test
    void the_saga_receives_no_address_before_the_payment() {
        var it = anOrder(TO_ADDRESS).paymentRequested();

        changeAddress(it, TO_OFFICE, false);

        assertThat(it.batch.events()).isEmpty();
        assertThat(it.order)
                .extracting(
                        Order::fulfilment,
                        each -> each.handover().addressChangedAt(),
                        each -> each.progress().dueAt())
                .containsExactly(TO_OFFICE, null, StoredOrder.DUE);
        assertThat(changeAddress(it.paying(), TO_ADDRESS, false))
                .satisfies(refusedFor(Obstacle.WRONG_STATUS));
    }

    @Test
    void an_address_does_not_get_a_customer_a_delivery_that_was_not_paid_for() {
        assertThat(changeAddress(anOrder(IN_STORE).paid(), TO_ADDRESS, true))
                .satisfies(refusedFor(Obstacle.NOT_FOR_DELIVERY));
        assertThat(changeAddress(anOrder().paymentRequested(), TO_ADDRESS, true))
                .satisfies(refusedFor(Obstacle.FULFILMENT_MISSING));
        var undecided = anOrder().paid();

        assertThat(
                        List.of(
                                changeAddress(undecided, TO_ADDRESS, false),
                                does(undecided, locked -> locked.shipping().pack())))
                .allSatisfy(refusedFor(Obstacle.FULFILMENT_MISSING));
        assertThat(changeAddress(undecided, TO_ADDRESS, true)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void bottles_have_left_with_their_first_parcel_even_if_its_number_is_corrected_later() {
        var it = anOrder().paid();
        ship(it, PARCEL);
        ship(it.at(NOON.plusSeconds(120)), new Shipment("Vine Post", "2"));

        var departed = new DepartedUnits(it.order, List.of());

        assertThat(departed.at(NOON.minusSeconds(60))).isEmpty();
        assertThat(departed.at(NOON.plusSeconds(60))).containsEntry(ALMAVIVA, 2);
    }

    @Test
    void a_bottle_of_an_order_in_the_shop_has_left_when_it_is_written_off() {
        var it = anOrder().paid();
        it.refund(ALMAVIVA, 1, false);

        var departed = new DepartedUnits(it.order, List.copyOf(it.adjustments.values()));

        assertThat(departed.at(NOON.minusSeconds(60))).isEmpty();
        assertThat(departed.at(NOON.plusSeconds(60)))
                .containsEntry(ALMAVIVA, 1)
                .containsEntry(StoredOrder.BAROLO, 0);
    }

    @Test
    void a_second_parcel_is_no_correction() {
        var it = anOrder().paid();
        var two = new Shipment("Vine Post", List.of(new Parcel("1", null), new Parcel("2", null)));
        ship(it, PARCEL);

        ship(it, two);
        assertThat(it.event(OrderShipped.class))
                .extracting(
                        OrderShipped::trackingNumber,
                        OrderShipped::parcels,
                        OrderShipped::corrected)
                .containsExactly("1", two.parcels(), false);

        ship(it, PARCEL);
        assertThat(it.event(OrderShipped.class).corrected()).isTrue();
    }

    @Test
    void an_order_that_has_left_is_refunded_with_its_last_bottle_or_its_last_won() {
        var byAmount = anOrder().paid();
        ship(byAmount, PARCEL);
        refund(byAmount, List.of(), TOTAL - 1);
        assertThat(byAmount.order.isRefunded()).isFalse();
        refund(byAmount, List.of(), 1L);
        assertThat(byAmount.order.isRefunded()).isTrue();

        var byLines = anOrder().paid();
        ship(byLines, PARCEL);
        refund(
                byLines,
                List.of(
                        new OrderLine(StoredOrder.ALMAVIVA, 2),
                        new OrderLine(StoredOrder.BAROLO, 1)),
                70_000L);
        assertThat(
                        List.of(
                                ship(byLines, new Shipment("Vine Post", "2")),
                                does(byLines, locked -> locked.shipping().undoShipment())))
                .allSatisfy(refusedFor(Obstacle.REFUNDED));
    }

    @Test
    void an_order_whose_price_was_waived_before_it_left_is_in_transit() {
        var it = anOrder().paid();
        refund(it, List.of(), TOTAL);

        assertThat(ship(it, PARCEL)).isInstanceOf(Outcome.Done.class);
        assertThat(it.order.isRefunded()).isFalse();
    }

    @Test
    void wine_is_returned_from_its_payment_until_the_period_after_its_receipt_ends() {
        var law = new ConsumerLaw("KR", ZoneOffset.UTC, 7);
        var later = NOON.plus(Duration.ofDays(9));
        var it = anOrder().paid();
        assertThat(
                        WithdrawalPeriod.of(it.order, law, ClosedDays.NONE, it.publicHolidays)
                                .includes(NOON))
                .isTrue();

        ship(it, PARCEL);
        assertThat(
                        WithdrawalPeriod.of(it.order, law, ClosedDays.NONE, it.publicHolidays)
                                .includes(later))
                .isTrue();

        does(it, locked -> locked.shipping().deliver());
        assertThat(
                        WithdrawalPeriod.of(it.order, law, ClosedDays.NONE, it.publicHolidays)
                                .includes(NOON))
                .isTrue();
        assertThat(
                        WithdrawalPeriod.of(it.order, law, ClosedDays.NONE, it.publicHolidays)
                                .includes(later))
                .isFalse();
    }

    @Test
    void an_order_keeps_the_days_for_a_withdrawal_under_which_it_was_placed() {
        var it = anOrder();
        it.order.setConditions(
                new Conditions(DeliveryRate.flat(0, null), new VatRate(null, null, false), 30));
        ship(it.paid(), PARCEL);
        does(it, locked -> locked.shipping().deliver());

        var period =
                WithdrawalPeriod.of(it.order, StoredOrder.LAW, ClosedDays.NONE, it.publicHolidays);

        assertThat(period.includes(NOON.plus(Duration.ofDays(30)))).isTrue();
        assertThat(period.includes(NOON.plus(Duration.ofDays(31)))).isFalse();
    }

    private static void refund(StoredOrder it, List<OrderLine> lines, Long amount) {
        it.then(locked ->
                assertThat(
                                locked.adjustments()
                                        .refund(
                                                new AdjustOrder(
                                                        lines, amount, "lost", null, false)))
                        .isInstanceOf(AdjustOrder.Outcome.Adjusted.class));
    }

    private static Outcome changeAddress(StoredOrder it, Fulfilment requested, boolean byStaff) {
        return does(it, locked -> locked.fulfilment().changeAddress(requested, byStaff));
    }

    private static Outcome choose(StoredOrder it, Fulfilment requested) {
        return does(it, locked -> locked.fulfilment().choose(requested));
    }

    private static Outcome ready(StoredOrder it) {
        return does(it, locked -> locked.pickup().ready(null, CODE));
    }

    private static Outcome collect(StoredOrder it, String code) {
        return does(it, locked -> locked.pickup().collect(code, CUSTOMER, "Lee"));
    }

    private static Outcome ship(StoredOrder it, Shipment shipment) {
        return does(it, locked -> locked.shipping().ship(shipment));
    }

    private static Outcome does(StoredOrder it, Function<LockedOrder, Outcome> rule) {
        return it.change(rule);
    }

    @Test
    void an_order_that_has_lost_bottles_is_not_shipped_until_it_is_packed_again() {
        var it = anOrder(TO_ADDRESS).paid().then(locked -> locked.shipping().pack());

        it.refund(BAROLO, 1, true);

        assertThat(it.order.handover().packedAt()).isNull();
        assertThat(it.<Outcome>change(locked -> locked.shipping().ship(PARCEL)))
                .satisfies(refusedFor(Obstacle.CONTENTS_CHANGED));
        it.then(locked -> locked.shipping().pack());
        assertThat(it.<Outcome>change(locked -> locked.shipping().ship(PARCEL)))
                .isInstanceOf(Outcome.Done.class);
    }

    @Test
    void
            an_order_that_has_lost_bottles_is_neither_made_ready_nor_handed_over_until_it_is_packed_again() {
        var it = anOrder(Fulfilment.pickup(STORE.id())).paid();

        it.cancel(BY_CUSTOMER, ALMAVIVA, 1);
        assertThat(it.<Outcome>change(locked -> locked.pickup().ready(null, "1")))
                .satisfies(refusedFor(Obstacle.CONTENTS_CHANGED));
        it.then(locked -> locked.shipping().pack())
                .then(locked -> locked.pickup().ready(null, "1"));

        it.cancel(BY_CUSTOMER, BAROLO, 1);
        assertThat(it.<Outcome>change(locked -> locked.pickup().collect("1", CUSTOMER, "Lee")))
                .satisfies(refusedFor(Obstacle.CONTENTS_CHANGED));
        it.then(locked -> locked.shipping().pack())
                .then(locked -> locked.pickup().collect("1", CUSTOMER, "Lee"));
        assertThat(it.order.status()).isEqualTo(OrderStatus.COLLECTED);
    }

    @Test
    void a_parcel_whose_shipment_is_withdrawn_after_a_refund_is_packed_again() {
        var it =
                anOrder(TO_ADDRESS)
                        .paid()
                        .then(locked -> locked.shipping().pack())
                        .then(locked -> locked.shipping().ship(PARCEL));
        it.refund(BAROLO, 1, false);

        it.then(locked -> locked.shipping().undoShipment());

        assertThat(it.order.handover().packedAt()).isNull();
        assertThat(it.<Outcome>change(locked -> locked.shipping().ship(PARCEL)))
                .satisfies(refusedFor(Obstacle.CONTENTS_CHANGED));
    }

    @Test
    void a_parcel_whose_address_was_changed_is_sent_only_after_it_was_packed() {
        var stored = anOrder(TO_ADDRESS).paid();
        changeAddress(stored, TO_OFFICE, false);

        var unchecked = stored.change(it -> it.shipping().ship(StoredOrder.PARCEL));
        stored.then(it -> it.shipping().pack()).then(it -> it.shipping().ship(StoredOrder.PARCEL));

        assertThat(unchecked).satisfies(refusedFor(Obstacle.ADDRESS_CHANGED));
        assertThat(stored.order.status()).isEqualTo(OrderStatus.SHIPPING);
    }

    @Test
    void a_delivery_that_was_recorded_by_mistake_is_withdrawn_with_its_deadline_for_withdrawals() {
        var it = anOrder(TO_ADDRESS).delivered();

        does(it, locked -> locked.shipping().undoDelivery());

        assertThat(it.event(OrderEvent.DeliveryUndone.class).version())
                .isEqualTo(it.order.version());
        assertThat(it.order.status()).isEqualTo(OrderStatus.SHIPPING);
        assertThat(it.order.handover().receivedAt()).isNull();
        assertThat(does(it, locked -> locked.shipping().undoDelivery()))
                .satisfies(refusedFor(Obstacle.WRONG_STATUS));
    }

    @Test
    void only_a_customer_who_still_has_to_come_is_notified_that_the_store_has_moved() {
        var text = StoredOrder.SEOUL;
        var address = LocalizedText.of("2 Eulji-ro");
        var moved =
                new PickupStore(StoredOrder.STORE.id().value(), text, address, text, "1", false);
        Consumer<LockedOrder> move = order -> order.pickup().storeRelocated(moved);
        var there = Fulfilment.pickup(StoredOrder.STORE.id());
        var ready = anOrder().paid().then(order -> order.pickup().ready(null, "111111"));

        for (var it : List.of(anOrder(there).paymentRequested(), anOrder(there).paid(), ready)) {
            long version = it.order.version();
            assertThat(it.then(move).event(OrderEvent.PickupStoreRelocated.class))
                    .isEqualTo(
                            new OrderEvent.PickupStoreRelocated(
                                    StoredOrder.ID,
                                    version + 1,
                                    StoredOrder.CUSTOMER,
                                    text,
                                    address,
                                    text,
                                    it.now));
        }
        does(ready, locked -> locked.pickup().collect("111111", StoredOrder.CUSTOMER, "Park"));
        for (var it :
                List.of(
                        ready,
                        anOrder(there),
                        anOrder(there).paid().cancelled(),
                        anOrder(StoredOrder.TO_ADDRESS).paid())) {
            it.then(move).assertUnchanged();
        }
    }

    @Test
    void an_order_that_is_not_ready_after_all_loses_its_code_and_its_deadline() {
        var it = anOrder().paid().then(order -> order.pickup().ready(null, "111111"));

        does(it, locked -> locked.pickup().undoReadiness());

        assertThat(it.event(OrderEvent.ReadinessUndone.class).version())
                .isEqualTo(it.order.version());
        assertThat(it.order.status()).isEqualTo(OrderStatus.PREPARING);
        assertThat(it.order.progress().dueAt()).isNull();
        does(it, locked -> locked.pickup().ready(null, "222222"));
        assertThat(
                        does(
                                it,
                                locked ->
                                        locked.pickup()
                                                .collect("111111", StoredOrder.CUSTOMER, "Park")))
                .isEqualTo(new Outcome.WrongCode());
    }

    @Test
    void only_staff_change_the_country_of_a_paid_order_and_only_to_one_that_the_shop_sends_to() {
        var it = anOrder(TO_ADDRESS).paymentRequested();
        it.fulfilment =
                new FulfilmentSettings(
                        false,
                        true,
                        Duration.ZERO,
                        List.of(),
                        Tariff.flat(0, null, List.of("JP", "FR")));

        assertThat(does(it, locked -> locked.fulfilment().changeAddress(in("US"), false)))
                .isEqualTo(new Outcome.CountryNotServed());
        assertThat(does(it, locked -> locked.fulfilment().changeAddress(in("KR"), false)))
                .isInstanceOf(Outcome.Done.class);
        assertThat(does(it, locked -> locked.fulfilment().changeAddress(in("JP"), false)))
                .isInstanceOf(Outcome.Done.class);
        it.paid();
        assertThat(does(it, locked -> locked.fulfilment().changeAddress(in("FR"), false)))
                .isEqualTo(new Outcome.CountryIsFixed());
        assertThat(does(it, locked -> locked.fulfilment().changeAddress(in("US"), true)))
                .isEqualTo(new Outcome.CountryNotServed());
        assertThat(does(it, locked -> locked.fulfilment().changeAddress(in("FR"), true)))
                .isInstanceOf(Outcome.Done.class);
    }

    @Test
    void a_parcel_whose_delivery_is_withdrawn_has_changed_only_if_bottles_were_refunded_since() {
        var whole = anOrder(TO_ADDRESS).delivered();
        var refunded = anOrder(TO_ADDRESS).delivered();
        refunded.refund(StoredOrder.BAROLO, 1, false);

        does(whole, locked -> locked.shipping().undoDelivery());
        does(refunded, locked -> locked.shipping().undoDelivery());

        assertThat(whole.order.handover().contentsChangedAt()).isNull();
        assertThat(refunded.order.handover().contentsChangedAt()).isEqualTo(refunded.now);
    }

    @Test
    void a_review_holds_no_unpaid_order_and_replaces_no_other_hold() {
        var unpaid = anOrder().paymentRequested();
        var trial = anOrder();
        trial.mode = new PaymentMode("KRW", true);
        trial.authorized().mode = StoredOrder.WON;
        trial.committed().afterResponse(new PaymentProvider.Captured());

        does(unpaid, locked -> locked.holds().holdForReview());
        does(trial, locked -> locked.holds().holdForReview());

        assertThat(unpaid.order.hold()).isNull();
        assertThat(trial.order.hold()).isEqualTo(FulfilmentHold.TEST_PAYMENT);
    }

    private static Fulfilment in(String country) {
        return Fulfilment.delivery(
                new Fulfilment.Address("Lee", "02", "1", "Main Street", null, country));
    }
}
