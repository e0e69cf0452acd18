package com.winemall.order.backoffice.statement;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.backoffice.statement.Booking.Kind;
import com.winemall.order.backoffice.statement.PaidOrder.Adjusted;
import com.winemall.order.backoffice.statement.PaidOrder.Destination;
import com.winemall.order.backoffice.statement.PaidOrder.Returned;
import com.winemall.order.orders.core.pricing.Bill;
import com.winemall.order.orders.core.pricing.LineItem;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Each test gives an order as it is stored after its adjustments. Wine A costs 300, and B 200.
class PaidOrderTest {

    private static final Instant AT = Instant.parse("2026-03-01T12:00:00Z");

    private Destination destination = new Destination("KR", BigDecimal.TEN, false, false);
    private boolean isEnded;
    private long keptForBox;
    private final List<Adjusted> adjustments = new ArrayList<>();
    private final List<PaidOrder.Entry> entries = new ArrayList<>();

    @Test
    void a_refunded_bottle_was_paid_with_its_share_of_the_coupon_and_goes_back_with_it() {
        adjusted(270, bill(30, a(2, 60), b(1, 20)), bill(30, a(1, 30), b(1, 20)));
        returned(Kind.REFUND, 270);

        assertThat(bookings(750, 30, a(1, 30), b(1, 20)))
                .containsExactly("PAYMENT A 2 540, B 1 180, DELIVERY 0 30", "REFUND A -1 -270");
    }

    @Test
    void a_refund_that_the_provider_has_not_made_does_not_count() {
        adjusted(300, bill(0, a(2, 0)), bill(0, a(1, 0)));

        assertThat(bookings(600, 0, a(1, 0))).containsExactly("PAYMENT A 2 600");
    }

    @Test
    void a_refund_of_an_amount_lowers_only_what_it_was_for() {
        adjusted(50, bill(50, a(1, 0), b(1, 0)), bill(50, a(1, 0), b(1, 50)));
        returned(Kind.REFUND, 50);
        adjusted(50, bill(50, a(1, 0), b(1, 50)), bill(0, a(1, 0), b(1, 50)));
        returned(Kind.REFUND, 50);

        assertThat(bookings(550, 0, a(1, 0), b(1, 50)))
                .containsExactly(
                        "PAYMENT A 1 300, B 1 200, DELIVERY 0 50",
                        "REFUND B 0 -50",
                        "REFUND DELIVERY 0 -50");
    }

    @Test
    void what_the_shop_retains_of_a_returned_bottle_stays_with_its_wine() {
        adjusted(260, bill(0, a(1, 0), b(1, 0)), bill(0, a(0, 0), b(1, 0)));
        returned(Kind.REFUND, 260);

        assertThat(bookings(500, 0, a(0, 0), b(1, 0)))
                .containsExactly("PAYMENT A 1 300, B 1 200", "REFUND A -1 -260");
    }

    @Test
    void the_rest_pays_for_the_free_delivery_and_the_coupon_that_it_has_lost() {

        adjusted(220, bill(0, a(1, 30), b(1, 20)), bill(30, a(0, 0), b(1, 0)));
        returned(Kind.REFUND, 220);

        assertThat(bookings(450, 30, a(0, 0), b(1, 0)))
                .containsExactly(
                        "PAYMENT A 1 270, B 1 180", "REFUND A -1 -270, B 0 20, DELIVERY 0 30");
    }

    @Test
    void a_lost_coupon_is_not_taken_for_a_delivery_that_was_paid_from_the_start() {
        adjusted(250, bill(30, a(1, 30), b(1, 20)), bill(30, a(0, 0), b(1, 0)));
        returned(Kind.REFUND, 250);

        assertThat(bookings(480, 30, a(0, 0), b(1, 0)))
                .containsExactly(
                        "PAYMENT A 1 270, B 1 180, DELIVERY 0 30", "REFUND A -1 -270, B 0 20");
    }

    @Test
    void the_last_refund_of_a_cancelled_order_may_be_confirmed_before_an_earlier_one() {
        isEnded = true;
        adjusted(300, bill(30, a(1, 0), b(1, 0)), bill(30, a(0, 0), b(1, 0)));
        returned(Kind.REFUND, 230);
        returned(Kind.REFUND, 300);

        assertThat(bookings(530, 30, a(0, 0), b(1, 0)))
                .containsExactly(
                        "PAYMENT A 1 300, B 1 200, DELIVERY 0 30",
                        "REFUND B -1 -200, DELIVERY 0 -30",
                        "REFUND A -1 -300");
    }

    @Test
    void a_refund_that_ends_the_order_does_not_double_the_lines_that_the_order_keeps() {
        isEnded = true;
        adjusted(600, bill(0, a(2, 0)), bill(0, a(0, 0)));
        returned(Kind.REFUND, 600);

        assertThat(bookings(600, 0, a(2, 0)))
                .containsExactly("PAYMENT A 2 600", "REFUND A -2 -600");
    }

    @Test
    void a_refund_that_fails_later_and_is_paid_by_staff_counts_once() {
        adjusted(200, bill(0, a(1, 0), b(1, 0)), bill(0, a(1, 0), b(0, 0)));
        returned(Kind.REFUND, 200);
        returned(Kind.REFUND, -200);
        returned(Kind.REFUND_BY_STAFF, 200);

        assertThat(bookings(500, 0, a(1, 0), b(0, 0)))
                .endsWith("REFUND B -1 -200", "REFUND B 1 200", "REFUND_BY_STAFF B -1 -200");
    }

    @Test
    void a_chargeback_takes_the_bottles_only_with_the_last_of_the_money() {
        returned(Kind.CHARGEBACK, 100);
        returned(Kind.CHARGEBACK, 400);

        assertThat(bookings(500, 0, a(1, 0), b(1, 0)))
                .endsWith("CHARGEBACK A 0 -60, B 0 -40", "CHARGEBACK A -1 -240, B -1 -160");
    }

    @Test
    void a_charge_of_another_amount_than_the_bill_is_not_put_on_a_wine() {
        assertThat(bookings(330, 0, a(1, 0))).containsExactly("PAYMENT A 1 300, OTHER 0 30");
    }

    @Test
    void a_case_counts_with_its_bottles_and_the_lines_have_the_vat_of_the_total() {
        var cases =
                new LineItem(
                        a(1, 0).productId(),
                        LocalizedText.of("A"),
                        52,
                        2,
                        null,
                        0,
                        0,
                        6,
                        0,
                        null,
                        0);

        var payment = order(312, 104, cases, b(1, 96)).bookings().getFirst();

        assertThat(payment.lines()).map(Booking.Line::bottles).containsExactly(12L, 1L, 0L);
        assertThat(payment.lines()).map(Booking.Line::discount).containsExactly(0L, 96L, 0L);
        assertThat(payment.lines()).map(Booking.Line::vat).containsExactly(9L, 10L, 9L);
        assertThat(payment.vat()).isEqualTo(28);
    }

    @Test
    void six_bottles_that_are_refunded_one_by_one_leave_no_vat() {
        for (int kept = 6; kept > 0; kept--) {
            adjusted(39_000, bill(0, at39000(kept)), bill(0, at39000(kept - 1)));
            returned(Kind.REFUND, 39_000);
        }

        assertThat(order(234_000, 0, at39000(0)).bookings())
                .map(Booking::vat)
                .containsExactly(21_273L, -3_546L, -3_545L, -3_546L, -3_545L, -3_546L, -3_545L);
    }

    @Test
    void after_each_kind_of_booking_the_vat_is_that_of_the_money_which_the_shop_has() {
        returned(Kind.REFUND, 39_000);
        returned(Kind.REFUND, 39_000);
        returned(Kind.REFUND, -39_000);
        returned(Kind.REFUND_BY_STAFF, 39_000);
        returned(Kind.CHARGEBACK, 39_000);
        returned(Kind.CHARGEBACK, -39_000);
        returned(Kind.CHARGEBACK, 156_000);

        assertThat(order(234_000, 0, at39000(6)).bookings())
                .map(Booking::vat)
                .containsExactly(
                        21_273L, -3_546L, -3_545L, 3_545L, -3_545L, -3_546L, 3_546L, -14_182L);
    }

    @Test
    void a_refunded_wine_keeps_no_vat_and_its_payment_stays_as_it_was_booked() {
        var payment = order(208, 0, a(1, 196), b(1, 96)).bookings().getFirst();
        adjusted(104, bill(0, a(1, 196), b(1, 96)), bill(0, a(0, 0), b(1, 96)));
        returned(Kind.REFUND, 104);

        var bookings = order(208, 0, a(0, 0), b(1, 96)).bookings();

        assertThat(bookings.getFirst()).isEqualTo(payment);
        assertThat(payment.lines()).map(Booking.Line::vat).containsExactly(9L, 10L);
        assertThat(bookings.getLast().lines()).map(Booking.Line::vat).containsExactly(-9L, -1L);
    }

    @Test
    void a_cancelled_order_pays_the_delivery_of_its_box_until_the_box_needs_none() {
        isEnded = true;
        keptForBox = 30;
        returned(Kind.REFUND, 270);
        var cancelled = bookings(300, 0, a(1, 0));

        keptForBox = 0;
        adjusted(30, bill(30, a(0, 0)), bill(0, a(0, 0)));
        returned(Kind.REFUND, 30);

        assertThat(cancelled).containsExactly("PAYMENT A 1 300", "REFUND A -1 -300, DELIVERY 0 30");
        assertThat(bookings(300, 0, a(1, 0)))
                .containsExactly(
                        cancelled.getFirst(), cancelled.getLast(), "REFUND DELIVERY 0 -30");
    }

    @Test
    void a_later_refund_of_the_delivery_is_not_taken_for_a_last_refund_of_the_same_amount() {
        isEnded = true;
        keptForBox = 150;
        returned(Kind.REFUND, 150);
        var cancelled = order(300, 0, a(1, 0)).bookings();

        keptForBox = 0;
        adjusted(150, bill(150, a(0, 0)), bill(0, a(0, 0)));

        assertThat(order(300, 0, a(1, 0)).bookings()).isEqualTo(cancelled);
    }

    @Test
    void a_new_destination_rebooks_what_is_kept_and_leaves_the_earlier_bookings() {
        adjusted(300, bill(0, a(3, 0)), bill(0, a(2, 0)));
        returned(Kind.REFUND, 300);
        var before = order(900, 0, a(2, 0)).bookings();

        movedTo(new Destination("DE", BigDecimal.valueOf(20), true, false), true);
        adjusted(300, bill(0, a(2, 0)), bill(0, a(1, 0)));
        returned(Kind.REFUND, 300);
        movedTo(new Destination("JP", BigDecimal.ZERO, true, true), true);
        var after = order(900, 0, a(1, 0)).bookings();

        assertThat(after.subList(0, 2)).isEqualTo(before);
        assertThat(after)
                .map(it -> "%s %s %d %d".formatted(it.kind(), it.country(), it.amount(), it.vat()))
                .containsExactly(
                        "PAYMENT KR 900 82",
                        "REFUND KR -300 -27",
                        "REVERSAL KR -600 -55",
                        "REBOOKING DE 600 100",
                        "REFUND DE -300 -50",
                        "REVERSAL DE -300 -50",
                        "REBOOKING JP 300 0");
        assertThat(after).filteredOn(Booking::isExport).containsExactly(after.getLast());
    }

    @Test
    void a_first_address_in_the_shops_country_is_only_in_the_later_bookings() {
        destination = new Destination(null, BigDecimal.TEN, false, false);

        movedTo(new Destination("KR", BigDecimal.TEN, false, false), false);
        returned(Kind.REFUND, 300);

        assertThat(order(300, 0, a(1, 0)).bookings())
                .map(Booking::country)
                .containsExactly(null, "KR");
    }

    private void movedTo(Destination next, boolean isRebooked) {
        entries.add(new PaidOrder.Moved(AT, destination, isRebooked));
        destination = next;
    }

    private static LineItem at39000(int quantity) {
        return new LineItem(
                a(1, 0).productId(),
                LocalizedText.of("A"),
                39_000,
                quantity,
                null,
                0,
                0,
                null,
                0,
                null,
                0);
    }

    private static LineItem a(int quantity, long discount) {
        return new LineItem(
                new ProductId(new UUID(0, 1)),
                LocalizedText.of("A"),
                300,
                quantity,
                null,
                discount,
                0,
                null,
                0,
                null,
                0);
    }

    private static LineItem b(int quantity, long discount) {
        return new LineItem(
                new ProductId(new UUID(0, 2)),
                LocalizedText.of("B"),
                200,
                quantity,
                null,
                discount,
                0,
                null,
                0,
                null,
                0);
    }

    private static Bill bill(long deliveryCost, LineItem... lines) {
        return new Bill(
                List.of(lines),
                Stream.of(lines).mapToLong(LineItem::amount).sum(),
                Stream.of(lines).mapToLong(LineItem::discount).sum(),
                deliveryCost);
    }

    private void adjusted(long amount, Bill before, Bill after) {
        adjustments.add(new Adjusted(before, after, amount));
    }

    private void returned(Kind kind, long amount) {
        entries.add(new Returned(AT, kind, amount));
    }

    private PaidOrder order(long paid, long deliveryCost, LineItem... lines) {
        var id = new UUID(0, 3);
        return new PaidOrder(
                new OrderId(id),
                new CustomerId(id),
                null,
                isEnded,
                bill(deliveryCost, lines),
                keptForBox,
                destination,
                AT,
                paid,
                null,
                PaymentMethod.PROVIDER,
                adjustments,
                entries);
    }

    /// Returns each booking as its kind, and the subject, units and amount of each line.
    private List<String> bookings(long paid, long deliveryCost, LineItem... lines) {
        return order(paid, deliveryCost, lines).bookings().stream()
                .map(it ->
                        it.lines().stream()
                                .filter(line -> line.units() != 0 || line.amount() != 0)
                                .map(PaidOrderTest::text)
                                .sorted()
                                .collect(Collectors.joining(", ", it.kind() + " ", "")))
                .toList();
    }

    private static String text(Booking.Line line) {
        var subject =
                line.subject() instanceof AmountBreakdown.Wine wine
                        ? wine.title().en()
                        : line.subject();
        return subject + " " + line.units() + " " + line.amount();
    }
}
