package com.winemall.order.orders.core.billing;

import static com.winemall.order.orders.core.Refusals.refusedFor;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.pricing.DeliveryPrice;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.actions.Obstacle;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.order.Checkout;
import com.winemall.order.orders.core.order.FulfilmentSettings;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.rules.FulfilmentRules.Outcome;
import com.winemall.settings.delivery.DeliveryZone;
import com.winemall.settings.delivery.Tariff;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DeliveryZonesTest {

    private static final DeliveryZone MAINLAND = zone("Mainland", 3_000);
    private static final DeliveryZone ISLAND = zone("Jeju", 6_000, "63");
    private static final Fulfilment SEOUL = to("04524");
    private static final Fulfilment BUSAN = to("48058");
    private static final Fulfilment JEJU = to("63122");

    @Test
    void an_unpaid_order_keeps_the_rate_of_its_zone_and_gets_todays_in_another() {
        var it = unpaid(SEOUL, 3_000);
        it.fulfilment = sendingTo(zone("Mainland", 4_000), zone("Jeju", 7_000, "63"));

        it.change(locked -> locked.fulfilment().choose(BUSAN));
        assertThat(it.order.total()).isEqualTo(83_000);

        assertThat(move(it, JEJU, false)).isEqualTo(new Outcome.ZoneIsFixed());
        it.change(locked -> locked.fulfilment().choose(JEJU));
        assertThat(it.fulfilment.rateTo(JEJU)).contains(it.order.conditions().delivery());
        assertThat(it.paid().payment.amount()).isEqualTo(87_000);
    }

    @Test
    void only_staff_move_a_paid_order_to_a_dearer_zone() {
        var it = unpaid(SEOUL, 3_000).paid();

        assertThat(move(it, JEJU, false)).isEqualTo(new Outcome.ZoneIsFixed());
        assertThat(move(it, JEJU, true)).isInstanceOf(Outcome.Done.class);
        assertThat(move(it, to("63123"), false)).isInstanceOf(Outcome.Done.class);
        assertThat(it.order.total()).isEqualTo(83_000);
    }

    @Test
    void a_paid_order_that_moves_to_a_cheaper_zone_gets_the_difference_back_once() {
        var it = unpaid(JEJU, 6_000).paid();

        move(it, SEOUL, false);
        assertThat(it.payment.refunded()).isEqualTo(3_000);

        assertThat(move(it, JEJU, false)).isEqualTo(new Outcome.ZoneIsFixed());
        move(it, JEJU, true);
        move(it, BUSAN, true);
        assertThat(it.payment.refunded()).isEqualTo(3_000);
        assertThat(it.order.total()).isEqualTo(83_000);
    }

    @Test
    void a_change_of_the_delivery_method_to_a_cheaper_zone_refunds_the_difference() {
        var it = unpaid(JEJU, 6_000).paid();

        it.change(locked -> locked.box().switchTo(SEOUL));

        assertThat(it.payment.refunded()).isEqualTo(3_000);
    }

    @Test
    void a_box_that_an_added_order_moves_refunds_the_order_that_paid_its_delivery() {
        var first = unpaid(JEJU, 6_000).paid();
        var second = beside(first);
        add(second, first);

        move(second, SEOUL, false);

        assertThat(first.payment.refunded()).isEqualTo(3_000);
        assertThat(second.order.bill().deliveryCost()).isZero();
    }

    @Test
    void a_corrected_address_refunds_nothing_because_its_zone_has_another_name_and_price() {
        var it = unpaid(JEJU, 6_000).paid();
        it.fulfilment = sendingTo(MAINLAND, zone("Islands", 5_000, "63"));

        assertThat(move(it, to("63123"), false)).isInstanceOf(Outcome.Done.class);

        assertThat(it.payment.refunded()).isZero();
    }

    @Test
    void not_even_staff_move_an_order_to_a_postal_code_without_a_zone() {
        var it = unpaid(JEJU, 6_000).paid();
        it.fulfilment = sendingTo(ISLAND);

        assertThat(move(it, SEOUL, true)).isEqualTo(new Outcome.CountryNotServed());
    }

    @Test
    void an_order_joins_a_box_only_where_it_could_be_sent_by_itself() {
        var first = unpaid(SEOUL, 3_000).paid();
        var second = beside(first);

        second.fulfilment =
                new FulfilmentSettings(
                        true,
                        true,
                        Duration.ZERO,
                        List.of(),
                        Tariff.flat(3_000, null, List.of("JP")));
        assertThat(add(second, first)).satisfies(refusedFor(Obstacle.COUNTRY_NOT_SERVED));
        second.fulfilment =
                new FulfilmentSettings(
                        true, false, Duration.ZERO, List.of(), Tariff.flat(3_000, null, List.of()));
        assertThat(add(second, first)).satisfies(refusedFor(Obstacle.METHOD_NOT_OFFERED));
        second.assertUnchanged();
    }

    @Test
    void an_added_order_does_not_take_its_box_to_a_dearer_zone() {
        var first = unpaid(SEOUL, 3_000).paid();
        first.fulfilment = sendingTo(zone("Mainland", 6_000), ISLAND);
        var second = beside(first);
        assertThat(add(second, first)).isInstanceOf(Outcome.Done.class);

        assertThat(move(second, JEJU, false)).isEqualTo(new Outcome.ZoneIsFixed());
        assertThat(first.order.fulfilment()).isEqualTo(SEOUL);
    }

    @Test
    void the_address_for_emails_has_the_town_and_a_foreign_country() {
        var address =
                new Fulfilment.Address("Kim", "01", "69002", "1 rue Sala", null, "Lyon", "FR");

        var it =
                StoredOrder.anOrder(Fulfilment.delivery(address))
                        .after(StoredOrder.completed(2, 0, 3_000))
                        .paid();

        assertThat(it.event(OrderEvent.OrderPaid.class).purchase().deliveryAddress())
                .isEqualTo("1 rue Sala, 69002 Lyon, FR");
    }

    @Test
    void a_british_postal_code_follows_the_town() {
        var address = new Fulfilment.Address("Kim", "01", "N1 9GU", "1 Way", null, "London", "GB");

        assertThat(address.place()).isEqualTo("1 Way, London N1 9GU");
    }

    @Test
    void an_unpaid_order_does_not_move_to_a_cheaper_zone_at_its_old_price() {
        assertThat(move(unpaid(JEJU, 6_000), SEOUL, false)).isEqualTo(new Outcome.ZoneIsFixed());
    }

    private static StoredOrder unpaid(Fulfilment requested, long deliveryCost) {
        var it = StoredOrder.anOrder(requested);
        it.fulfilment = sendingTo(MAINLAND, ISLAND);
        return it.after(StoredOrder.completed(2, 0, deliveryCost));
    }

    private static StoredOrder beside(StoredOrder first) {
        var it =
                new StoredOrder(
                        Order.placed(
                                new OrderId(new UUID(0, 11)),
                                StoredOrder.CUSTOMER,
                                StoredOrder.anOrder().order.lines(),
                                WhenOutOfStock.CANCEL,
                                Checkout.NONE,
                                null,
                                StoredOrder.TIMES,
                                StoredOrder.NOON));
        it.fulfilment = first.fulfilment;
        return it.beside(first).paymentRequested();
    }

    private static Outcome add(StoredOrder added, StoredOrder to) {
        return added.changeWith(to, it -> it.box().addTo(it.batch().get(to.order.id()).order()));
    }

    private static Outcome move(StoredOrder order, Fulfilment requested, boolean byStaff) {
        return order.change(it -> it.box().changeAddress(requested, byStaff));
    }

    private static FulfilmentSettings sendingTo(DeliveryZone... zones) {
        return new FulfilmentSettings(
                true, true, Duration.ZERO, List.of(), new Tariff(List.of(zones)));
    }

    private static DeliveryZone zone(String name, long cost, String... postalCodes) {
        return new DeliveryZone(
                name,
                List.of("KR"),
                List.of(postalCodes),
                List.of(new DeliveryPrice(6, cost)),
                null);
    }

    private static Fulfilment to(String postalCode) {
        return Fulfilment.delivery(
                new Fulfilment.Address("Kim", "010", postalCode, "1 Jungang-ro", null, "KR"));
    }
}
