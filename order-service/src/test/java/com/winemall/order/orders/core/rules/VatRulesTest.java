package com.winemall.order.orders.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.PurchaseVat;
import com.winemall.contracts.outcome.OrderOutcome.OrderBackordered;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.pricing.DeliveryPrice;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.billing.DestinationChange;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.order.FulfilmentSettings;
import com.winemall.order.orders.core.payments.PaymentProvider.Authorized;
import com.winemall.order.orders.core.payments.PaymentProvider.AutoCaptured;
import com.winemall.order.orders.core.payments.PaymentProvider.Captured;
import com.winemall.order.orders.core.pricing.VatRate;
import com.winemall.order.orders.core.rules.FulfilmentRules.Outcome;
import com.winemall.settings.InitialSettings;
import com.winemall.settings.delivery.DeliveryZone;
import com.winemall.settings.delivery.Tariff;
import com.winemall.settings.delivery.VatRateChange;
import com.winemall.settings.delivery.ZoneVat;
import com.winemall.settings.sections.Vat;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The shop is in Korea, and has a rate of 10 %. Delivery costs the same everywhere.
class VatRulesTest {

    private static final VatRate OF_SHOP = new VatRate(null, BigDecimal.TEN, false);
    private static final VatRate GERMAN = new VatRate("DE", BigDecimal.valueOf(19), false);
    private static final ZoneVat EXPORT = new ZoneVat(ZoneVat.Kind.EXPORT, null);
    private static final VatRate FALSE_EXPORT = new VatRate("World", BigDecimal.ZERO, true);
    private static final Instant NEW_YEAR = Instant.parse("2027-01-01T00:00:00Z");
    private static final List<VatRateChange> TO_21 =
            List.of(new VatRateChange(LocalDate.of(2027, 1, 1), BigDecimal.valueOf(21)));
    private static final Fulfilment SEOUL = to("KR", "04524");
    private static final Fulfilment BERLIN = to("DE", "10115");
    private static final Fulfilment TOKYO = to("JP", "100-0001");
    private static final Fulfilment PICKUP = Fulfilment.pickup(StoredOrder.STORE.id());

    @Test
    void the_customer_pays_the_same_everywhere_and_is_notified_of_the_vat_of_the_destination() {
        var paid =
                Stream.of(SEOUL, BERLIN, TOKYO)
                        .map(it -> unpaid(it).paid().event(OrderEvent.OrderPaid.class))
                        .toList();

        assertThat(paid).map(OrderEvent.OrderPaid::total).containsOnly(83_000L);
        assertThat(paid)
                .map(it -> it.purchase().vat())
                .containsExactly(
                        new PurchaseVat(BigDecimal.TEN, 7_545),
                        new PurchaseVat(BigDecimal.valueOf(19), 13_252),
                        new PurchaseVat(BigDecimal.ZERO, 0, true));
    }

    @Test
    void an_unpaid_order_follows_its_destination_and_leaves_nothing_for_the_books() {
        var it = unpaid(TOKYO);

        assertThat(choose(it, BERLIN)).isEqualTo(GERMAN);
        assertThat(it.batch.destinationChanges()).isEmpty();
        assertThat(choose(it, PICKUP)).isEqualTo(OF_SHOP);
        assertThat(it.batch.destinationChanges()).isEmpty();
    }

    @Test
    void a_new_rate_applies_only_to_an_order_that_comes_from_another_zone() {
        var atHome = unpaid(SEOUL);
        var abroad = unpaid(BERLIN);
        atHome.vat = new Vat(BigDecimal.valueOf(12));
        atHome.fulfilment = sendingTo(zone("KR", null), zone("DE", rateOf(21)));
        abroad.fulfilment = atHome.fulfilment;

        assertThat(choose(abroad, to("DE", "80331"))).isEqualTo(GERMAN);
        assertThat(choose(atHome, PICKUP)).isEqualTo(OF_SHOP);
        assertThat(choose(atHome, BERLIN).percent()).isEqualByComparingTo("21");
    }

    @Test
    void an_export_that_is_collected_has_vat_even_if_its_zone_is_gone() {
        var it = unpaid(TOKYO);
        it.fulfilment = sendingTo(zone("KR", null));

        assertThat(choose(it, PICKUP)).isEqualTo(OF_SHOP);
    }

    @Test
    void a_paid_order_that_goes_to_another_country_is_rebooked_at_its_price() {
        var it = unpaid(SEOUL).paid();

        redirect(it, BERLIN);

        assertThat(it.order.conditions().vat()).isEqualTo(GERMAN);
        assertThat(it.order.total()).isEqualTo(83_000);
        assertThat(it.batch.destinationChanges())
                .containsExactly(
                        new DestinationChange(
                                StoredOrder.ID,
                                it.payment.capturedAt(),
                                it.now,
                                "KR",
                                OF_SHOP,
                                true));
    }

    @Test
    void a_first_address_in_the_shops_country_is_noted_and_not_rebooked() {
        var it = unpaid(null).paid();

        redirect(it, SEOUL);

        assertThat(it.batch.destinationChanges())
                .map(DestinationChange::isRebooked)
                .containsExactly(false);
    }

    @Test
    void correcting_an_address_changes_no_vat_after_its_zone_has_changed_or_is_gone() {
        var it = unpaid(BERLIN).paid();

        it.fulfilment = sendingTo(zone("DE", null));
        redirect(it, BERLIN.withNote("Ring twice"));
        assertThat(it.batch.destinationChanges()).isEmpty();
        it.fulfilment = sendingTo(zone("KR", null));
        redirect(it, to("DE", "10117"));

        assertThat(it.order.conditions().vat()).isEqualTo(GERMAN);
        assertThat(it.batch.destinationChanges()).isEmpty();
    }

    @Test
    void the_same_rate_is_rebooked_if_it_becomes_the_vat_of_another_country() {
        var it = unpaid(BERLIN).paid();
        it.vat = new Vat(BigDecimal.valueOf(19));
        it.fulfilment = sendingTo(zone("DE", null));

        redirect(it, to("DE", "80331"));

        assertThat(it.batch.destinationChanges())
                .map(DestinationChange::isRebooked)
                .containsExactly(true);
    }

    @Test
    void only_staff_move_a_paid_order_to_another_vat_within_its_country() {
        var it = unpaid(SEOUL).paid();
        var prices = List.of(new DeliveryPrice(null, 3_000));
        var island =
                new DeliveryZone("Jeju", List.of("KR"), List.of("63"), prices, null, rateOf(5));
        it.fulfilment = sendingTo(zone("KR", null), island);
        var jeju = to("KR", "63122");

        Outcome nearby = it.change(order -> order.box().changeAddress(to("KR", "04525"), false));
        Outcome rejected = it.change(order -> order.box().changeAddress(jeju, false));

        assertThat(nearby).isInstanceOf(Outcome.Done.class);
        assertThat(rejected).isEqualTo(new Outcome.CountryIsFixed());
        assertThat(it.order.conditions().vat()).isEqualTo(OF_SHOP);
        redirect(it, jeju);
        assertThat(it.order.conditions().vat().percent()).isEqualByComparingTo("5");
    }

    @ParameterizedTest
    @CsvSource({"IT, 00184, 20", "MC, 98000, 20", "FR, 75001, 20", "FR, 97400, 0", "CH, 8001, 0"})
    void all_other_countries_of_a_french_shop_are_an_export_only_outside_the_eu_vat_area(
            String country, String postalCode, int percent) {
        var prices = List.of(new DeliveryPrice(null, 3_000));
        var others = new DeliveryZone("Others", List.of(), List.of(), prices, null, EXPORT);
        var french = settingsIn("FR", sendingTo(others), new Vat(BigDecimal.valueOf(20)));

        assertThat(french.vatRateAt(to(country, postalCode), french.dayOf(NEW_YEAR)))
                .isEqualTo(
                        new VatRate(
                                percent == 0 ? "Others" : null,
                                BigDecimal.valueOf(percent),
                                percent == 0));
    }

    @Test
    void an_export_inside_the_vat_area_is_taxed_when_it_is_paid_even_if_its_zone_is_gone() {
        var it = unpaid(SEOUL);
        it.order.setConditions(it.order.conditions().withVat(FALSE_EXPORT));
        it.fulfilment = sendingTo(zone("JP", EXPORT));

        assertThat(it.paid().order.conditions().vat()).isEqualTo(OF_SHOP);
    }

    @Test
    void staff_rebook_a_paid_export_inside_the_vat_area_by_saving_its_address() {
        var it = unpaid(SEOUL).paid();
        it.order.setConditions(it.order.conditions().withVat(FALSE_EXPORT));

        redirect(it, SEOUL);

        assertThat(it.order.conditions().vat()).isEqualTo(OF_SHOP);
        assertThat(it.batch.destinationChanges())
                .map(DestinationChange::isRebooked)
                .containsExactly(true);
        redirect(it, SEOUL);
        it.assertUnchanged();
    }

    @ParameterizedTest
    @CsvSource({"2026-12-31T22:59:59Z, 19", "2026-12-31T23:00:00Z, 21", "2027-07-01T00:00:00Z, 7"})
    void a_rate_begins_at_midnight_in_the_shops_time_zone(Instant paidAt, String percent) {
        var july = new VatRateChange(LocalDate.of(2027, 7, 1), BigDecimal.valueOf(7));
        var vat = new Vat(BigDecimal.valueOf(19), List.of(TO_21.getFirst(), july));
        var french = settingsIn("FR", sendingTo(), vat);

        assertThat(french.vatRateAt(PICKUP, french.dayOf(paidAt)).percent())
                .isEqualByComparingTo(percent);
    }

    @Test
    void a_december_backorder_that_is_paid_in_january_has_the_new_rate_after_its_coupon() {
        var it = withRisingRates(PICKUP);
        it.after(
                new OrderBackordered(
                        StoredOrder.ID,
                        1,
                        StoredOrder.CUSTOMER,
                        StoredOrder.ALMAVIVA,
                        LocalizedText.of("Almaviva"),
                        1,
                        NEW_YEAR));
        assertThat(it.order.conditions().vatPercent()).isEqualByComparingTo("19");

        it.at(NEW_YEAR).after(payableInJanuary(1_000, 0));
        assertThat(it.order.conditions().vatPercent()).isEqualByComparingTo("21");
        var paid = it.paid().event(OrderEvent.OrderPaid.class);

        assertThat(paid.total()).isEqualTo(79_000);
        assertThat(paid.purchase().vat())
                .isEqualTo(new PurchaseVat(BigDecimal.valueOf(21), 13_711));
    }

    @Test
    void the_rate_is_that_of_the_moment_in_which_the_money_is_taken() {
        var authorized = payingBeforeNewYear().afterResponse(new Authorized("pay_1"));
        var charged = payingBeforeNewYear().afterResponse(new AutoCaptured("pay_1"));
        var chargedLate =
                payingBeforeNewYear().at(NEW_YEAR).afterResponse(new AutoCaptured("pay_1"));

        assertThat(Stream.of(authorized, charged, chargedLate))
                .map(it -> it.at(NEW_YEAR).committed().afterResponse(new Captured()))
                .map(it -> it.order.conditions().vatPercent().intValue())
                .containsExactly(21, 19, 21);
    }

    @Test
    void a_paid_order_that_moves_after_a_change_has_the_rate_of_the_day_of_its_payment() {
        var it = payingBeforeNewYear().afterResponse(new AutoCaptured("pay_1")).committed();
        it.afterResponse(new Captured()).at(NEW_YEAR);

        redirect(it, SEOUL);

        assertThat(it.order.conditions().vat())
                .isEqualTo(new VatRate(null, BigDecimal.valueOf(19), false));
    }

    @Test
    void an_order_whose_zone_is_gone_is_paid_at_the_rate_of_that_zone() {
        var it = unpaid(BERLIN);
        it.fulfilment = sendingTo(zone("KR", null));

        assertThat(it.paid().order.conditions().vat()).isEqualTo(GERMAN);
    }

    @Test
    void an_erased_address_leaves_its_country() {
        var it = unpaid(BERLIN).delivered();

        it.then(LockedOrder::erasePersonalData).then(LockedOrder::erasePersonalData);

        assertThat(it.order.fulfilment()).isNull();
        assertThat(it.order.handover().country()).isEqualTo("DE");
    }

    private static StoredOrder unpaid(Fulfilment requested) {
        var it = StoredOrder.anOrder(requested);
        it.vat = new Vat(BigDecimal.TEN);
        it.fulfilment = sendingTo(zone("KR", null), zone("DE", rateOf(19)), zone("JP", EXPORT));
        return it.after(StoredOrder.completed(2, 0, requested == null ? 0 : 3_000));
    }

    /// The rates of the shop and of Germany rise from 19 to 21 % on New Year's Day.
    private static StoredOrder withRisingRates(Fulfilment requested) {
        var it = StoredOrder.anOrder(requested).at(NEW_YEAR.minusSeconds(1));
        it.vat = new Vat(BigDecimal.valueOf(19), TO_21);
        var german = new ZoneVat(ZoneVat.Kind.OWN_RATE, BigDecimal.valueOf(19), TO_21);
        it.fulfilment = sendingTo(zone("KR", null), zone("DE", german));
        return it;
    }

    private static StoredOrder payingBeforeNewYear() {
        return withRisingRates(BERLIN).after(payableInJanuary(0, 3_000)).paying();
    }

    private static OrderCompleted payableInJanuary(long discount, long deliveryCost) {
        var it = StoredOrder.completed(2, discount, deliveryCost);
        return new OrderCompleted(
                it.orderId(),
                it.version(),
                it.customerId(),
                it.lines(),
                null,
                it.subtotal(),
                discount,
                it.total(),
                false,
                NEW_YEAR.plusSeconds(600),
                null,
                null,
                null,
                null,
                null,
                null);
    }

    private static OrderSettings settingsIn(String country, FulfilmentSettings zones, Vat vat) {
        var law =
                InitialSettings.of(
                                Map.of(
                                        "winemall.shop.country",
                                        country,
                                        "winemall.shop.zone",
                                        "Europe/Paris"))
                        .law();
        return new OrderSettings(
                StoredOrder.TIMES,
                StoredOrder.TIMES_TO_PAY,
                zones,
                StoredOrder.PAYMENTS,
                StoredOrder.WON,
                law,
                vat);
    }

    private static VatRate choose(StoredOrder order, Fulfilment requested) {
        Outcome outcome = order.change(it -> it.fulfilment().choose(requested));
        assertThat(outcome).isInstanceOf(Outcome.Done.class);
        return order.order.conditions().vat();
    }

    private static void redirect(StoredOrder order, Fulfilment requested) {
        Outcome outcome = order.change(it -> it.box().changeAddress(requested, true));
        assertThat(outcome).isInstanceOf(Outcome.Done.class);
    }

    private static FulfilmentSettings sendingTo(DeliveryZone... zones) {
        return new FulfilmentSettings(
                true, true, Duration.ZERO, List.of(StoredOrder.STORE), new Tariff(List.of(zones)));
    }

    private static DeliveryZone zone(String country, ZoneVat vat) {
        var prices = List.of(new DeliveryPrice(null, 3_000));
        return new DeliveryZone(country, List.of(country), List.of(), prices, null, vat);
    }

    private static ZoneVat rateOf(int percent) {
        return new ZoneVat(ZoneVat.Kind.OWN_RATE, BigDecimal.valueOf(percent));
    }

    private static Fulfilment to(String country, String postalCode) {
        return Fulfilment.delivery(
                new Fulfilment.Address("Kim", "010", postalCode, "1 Way", null, country));
    }
}
