package com.winemall.order.invoices;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.order.backoffice.statement.AmountBreakdown.Wine;
import com.winemall.order.backoffice.statement.Booking;
import com.winemall.order.backoffice.statement.Booking.Kind;
import com.winemall.order.invoices.document.Invoice;
import com.winemall.order.orders.core.order.MoneyEntry;
import com.winemall.order.orders.core.order.OfflinePayment;
import com.winemall.settings.InitialSettings;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.delivery.DeliveryZone;
import com.winemall.settings.delivery.ZoneVat;
import com.winemall.settings.sections.Invoicing;
import com.winemall.settings.sections.SectionBuilder;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InvoicedOrderTest {

    private static final Instant ON = Instant.parse("2027-03-01T10:00:00Z");
    private static final Instant OFF = ON.plus(Duration.ofDays(10));
    private static final OrderId ORDER = new OrderId(new UUID(1, 1));
    private static final Wine BAROLO =
            new Wine(new ProductId(new UUID(0, 1)), LocalizedText.of("Barolo", "바롤로"), 1_200, 1);
    private static final Invoice.Buyer JANE = new Invoice.Buyer("Jane", null, null, null, null);
    private static final Invoice.Buyer BISTRO =
            new Invoice.Buyer("Jane", "Bistro", null, null, "FR40303265045");

    private ShopSettings shop = InitialSettings.of(Map.of());
    private final Invoicing invoicing =
            withEnabled(withEnabled(shop.invoices(), true, ON), false, OFF);
    private final List<Booking> bookings = new ArrayList<>();
    private final List<IssuedDocument> issued = new ArrayList<>();
    private final AtomicInteger numbers = new AtomicInteger();
    private @Nullable String country;
    private boolean hasZoneVat;
    private @Nullable OfflinePayment transfers;
    private PriceTerms priceTerms = PriceTerms.NONE;

    @Test
    void a_payment_gets_an_invoice_and_a_refund_a_credit_note_that_names_it() {
        book(Kind.PAYMENT, ON, 3);
        book(Kind.REFUND, ON.plus(Duration.ofDays(2)), -1);

        assertThat(issue()).containsExactly("1 INVOICE 3600 Jane", "2 CREDIT_NOTE 1200 Jane for 1");
        var creditNote = issued.getLast().content();
        assertThat(creditNote.lines())
                .containsExactly(Invoice.Line.wine("바롤로", 1, 1, 1_200, 1_200, 200));
        assertThat(creditNote.payment().date()).isEqualTo("2027-03-03");
        assertThat(issue()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2027-02-28, 2027-02-28", ", 2027-03-01", "2027-03-02, 2027-03-01"})
    void a_transfer_is_paid_on_the_banks_date_of_its_last_part(
            @Nullable LocalDate bookedOn, LocalDate paidOn) {
        var entries =
                List.of(
                        transfer(bookedOn, ON),
                        transfer(LocalDate.of(2027, 2, 20), ON),
                        transfer(null, ON).voided("Mina", ON),
                        transfer(null, ON.plusSeconds(1)));
        transfers = new OfflinePayment(PaymentMethod.TRANSFER, 1, null, 3_600, entries, null);
        book(Kind.PAYMENT, ON, 3);
        book(Kind.REFUND_BY_STAFF, ON.plus(Duration.ofDays(2)), -1);

        issue();

        assertThat(issued)
                .extracting(it -> it.content().payment().date())
                .containsExactly(paidOn, LocalDate.of(2027, 3, 3));
    }

    @Test
    void a_credit_note_has_no_line_for_a_wine_whose_rounding_has_changed() {
        var rioja = new Wine(new ProductId(new UUID(0, 2)), LocalizedText.of("Rioja"), 999, 1);
        var chablis = new Wine(new ProductId(new UUID(0, 3)), LocalizedText.of("Chablis"), 999, 1);
        book(Kind.PAYMENT, ON, 3);
        book(
                Kind.REFUND,
                ON,
                List.of(
                        new Booking.Line(rioja, 0, 0, -1),
                        new Booking.Line(BAROLO, -1, -1_200, -199),
                        new Booking.Line(chablis, 0, 1, 0)));

        issue();

        assertThat(issued.getLast().content().lines())
                .containsExactly(Invoice.Line.wine("바롤로", 1, 1, 1_200, 1_199, 200));
    }

    @Test
    void an_order_that_was_paid_while_invoices_were_off_gets_no_document() {
        book(Kind.PAYMENT, ON.minusSeconds(1), 3);
        book(Kind.CORRECTION, ON.plusSeconds(1), -3);
        book(Kind.PAYMENT, OFF, 3);

        assertThat(issue()).isEmpty();
    }

    @Test
    void an_invoice_gets_its_credit_note_after_invoices_were_turned_off() {
        book(Kind.PAYMENT, OFF.minusSeconds(1), 3);
        book(Kind.CHARGEBACK, OFF.plusSeconds(1), -3);

        assertThat(issue()).containsExactly("1 INVOICE 3600 Jane", "2 CREDIT_NOTE 3600 Jane for 1");
    }

    @Test
    void two_refunds_of_the_same_moment_get_a_credit_note_each() {
        book(Kind.PAYMENT, ON, 3);
        book(Kind.REFUND, ON, -1);
        issue();
        book(Kind.REFUND, ON, -1);

        assertThat(issue()).containsExactly("3 CREDIT_NOTE 1200 Jane for 1");
    }

    @Test
    void a_mixed_case_is_one_line_with_its_price_beside_singles_of_the_same_wine() {
        payForTwoDuosAndASingle();

        issue();

        assertThat(issued.getFirst().content().lines())
                .containsExactly(duos(2, 667), barolo(1_200, 200));
    }

    @Test
    void a_credit_note_names_the_case_of_its_bottles() {
        payForTwoDuosAndASingle();
        book(Kind.REFUND, ON.plusSeconds(1), -1);
        book(Kind.REFUND, ON.plusSeconds(2), List.of(new Booking.Line(BAROLO, -2, -2_000, -333)));
        book(Kind.REFUND, ON.plusSeconds(3), List.of(new Booking.Line(BAROLO, -1, -800, -133)));

        issue();

        var ofDuo = List.of(new Invoice.InMixedCase("듀오", 1));
        assertThat(issued.subList(1, issued.size()))
                .map(it -> it.content().lines())
                .containsExactly(
                        List.of(barolo(1_200, 200)),
                        List.of(duos(1, 333)),
                        List.of(barolo(800, 133).withMixedCases(ofDuo)));
    }

    private void payForTwoDuosAndASingle() {
        var parts = List.of(new PriceTerms.Part(BAROLO.id(), 2));
        var duo =
                new PriceTerms.MixedCase(
                        new UUID(3, 3), LocalizedText.of("Duo", "듀오"), 2_000, 2, parts);
        priceTerms = new PriceTerms(List.of(), List.of(), List.of(duo));
        book(Kind.PAYMENT, ON, List.of(new Booking.Line(BAROLO, 5, 5_200, 867)));
    }

    private static Invoice.Line duos(int cases, long vat) {
        return Invoice.Line.wine("듀오", 2, cases, 2_400, cases * 2_000L, vat)
                .withContents(List.of(new Invoice.CaseWine("바롤로", 2 * cases)));
    }

    private static Invoice.Line barolo(long amount, long vat) {
        return Invoice.Line.wine("바롤로", 1, 1, 1_200, amount, vat);
    }

    @Test
    void a_free_order_gets_no_invoice() {
        book(Kind.PAYMENT, ON, 0);

        assertThat(issue(BISTRO, ON)).isEmpty();
    }

    @Test
    void a_refund_that_failed_later_is_charged_again_and_later_credits_name_the_main_invoice() {
        book(Kind.PAYMENT, ON, 3);
        book(Kind.REFUND, ON.plusSeconds(1), -1);
        book(Kind.REFUND, ON.plusSeconds(2), 1);
        book(Kind.REFUND_BY_STAFF, ON.plusSeconds(3), -1);

        assertThat(issue()).endsWith("3 INVOICE 1200 Jane", "4 CREDIT_NOTE 1200 Jane for 1");
    }

    @Test
    void a_new_billing_address_moves_what_is_still_charged_to_the_new_buyer() {
        book(Kind.PAYMENT, ON, 3);
        book(Kind.REFUND, ON.plusSeconds(1), -1);
        issue();

        assertThat(issue(BISTRO, ON.plusSeconds(2)))
                .containsExactly("3 CREDIT_NOTE 2400 Jane for 1", "4 INVOICE 2400 Bistro for 1");
        assertThat(issued.getLast().content().lines())
                .containsExactly(Invoice.Line.wine("바롤로", 1, 2, 1_200, 2_400, 400));
        assertThat(issue(BISTRO, ON.plusSeconds(2))).isEmpty();

        book(Kind.REFUND, ON.plusSeconds(3), -2);
        assertThat(issue(JANE, ON.plusSeconds(4)))
                .containsExactly("5 CREDIT_NOTE 2400 Bistro for 4");
        assertThat(issued.stream().mapToLong(IssuedDocument::signedTotal).sum()).isZero();
    }

    @Test
    void a_new_destination_replaces_the_invoice_only_once_although_the_buyer_has_changed_too() {
        book(Kind.PAYMENT, ON, 3);
        issue();
        book(Kind.REVERSAL, ON.plus(Duration.ofDays(2)), -3);
        book(Kind.REBOOKING, ON.plus(Duration.ofDays(2)), 3);

        assertThat(issue(BISTRO, ON))
                .containsExactly("2 CREDIT_NOTE 3600 Jane for 1", "3 INVOICE 3600 Bistro for 1");
        assertThat(issued.getLast().content().payment().date()).isEqualTo("2027-03-01");
    }

    @Test
    void a_parcel_abroad_names_foreign_vat_only_if_its_zone_had_a_rate_when_it_was_booked() {
        var rate = new ZoneVat(ZoneVat.Kind.OWN_RATE, new BigDecimal(20));
        var prices = shop.delivery().tariff().domesticRate("KR").prices();
        var zones =
                List.of(
                        new DeliveryZone("Austria", List.of("AT"), List.of(), prices, null),
                        new DeliveryZone("Germany", List.of("DE"), List.of(), prices, null, rate));
        shop = shop.with(SectionBuilder.from(shop.delivery()).set("zones", zones).build());
        country = "DE";
        book(Kind.PAYMENT, ON, 3);
        book(Kind.REVERSAL, ON, -3);
        country = "AT";
        hasZoneVat = true;
        book(Kind.REBOOKING, ON, 3);

        issue();

        assertThat(issued)
                .map(it -> it.content().tax().country())
                .containsExactly("KR", "KR", "AT");
    }

    private static Invoicing withEnabled(Invoicing before, boolean on, Instant at) {
        return SectionBuilder.from(before).set("enabled", on).build().savedAt(at);
    }

    private static MoneyEntry transfer(@Nullable LocalDate bookedOn, Instant at) {
        return MoneyEntry.recorded(
                UUID.randomUUID(),
                MoneyEntry.Kind.RECEIVED,
                MoneyEntry.Means.TRANSFER,
                1_800,
                "Mina",
                at,
                bookedOn);
    }

    private void book(Kind kind, Instant at, int units) {
        book(kind, at, List.of(new Booking.Line(BAROLO, units, 1_200L * units, 200L * units)));
    }

    private void book(Kind kind, Instant at, List<Booking.Line> lines) {
        bookings.add(
                new Booking(
                        at,
                        kind,
                        ORDER,
                        new CustomerId(new UUID(2, 2)),
                        null,
                        null,
                        transfers == null ? PaymentMethod.PROVIDER : PaymentMethod.TRANSFER,
                        country,
                        new BigDecimal(20),
                        hasZoneVat,
                        false,
                        lines));
    }

    private List<String> issue() {
        return issue(JANE, null);
    }

    private List<String> issue(Invoice.Buyer buyer, @Nullable Instant changedAt) {
        var due =
                new InvoicedOrder(
                                InvoicedOrder.invoicedAmong(bookings, invoicing),
                                buyer,
                                changedAt,
                                new Invoice.Delivery(true, null, null, null),
                                Language.KOREAN,
                                false,
                                transfers,
                                priceTerms)
                        .documentsDue(
                                issued,
                                shop,
                                LocalDate.of(2027, 4, 1),
                                () -> String.valueOf(numbers.incrementAndGet()));
        issued.addAll(due);
        return due.stream().map(it -> inWords(it.content())).toList();
    }

    private static String inWords(Invoice it) {
        return "%s %s %d %s%s"
                .formatted(
                        it.number(),
                        it.kind(),
                        it.total(),
                        Objects.requireNonNullElse(it.buyer().company(), it.buyer().name()),
                        it.corrects() == null ? "" : " for " + it.corrects().number());
    }
}
