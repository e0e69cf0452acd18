package com.winemall.order.backoffice.statement;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.order.backoffice.statement.Booking.Kind;
import com.winemall.order.backoffice.statement.PaidOrder.Reduced;
import com.winemall.order.backoffice.statement.PaidOrder.Returned;
import com.winemall.order.orders.core.LineItem;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Each test gives an order as it is stored after its reductions. Wine A costs 300, and B 200.
class PaidOrderTest {

    private static final Instant AT = Instant.parse("2026-03-01T12:00:00Z");

    private boolean isEnded;
    private boolean hadFreeDelivery;
    private final List<Reduced> reductions = new ArrayList<>();
    private final List<Returned> returns = new ArrayList<>();

    @Test
    void a_refunded_bottle_was_paid_with_its_share_of_the_coupon_and_goes_back_with_it() {
        reduced(270, 0, 0, a(1, 30));
        returned(Kind.REFUND, 270);

        assertThat(bookings(750, 30, a(1, 30), b(1, 20)))
                .containsExactly("PAYMENT A 2 540, B 1 180, DELIVERY 0 30", "REFUND A -1 -270");
    }

    @Test
    void a_refund_that_the_provider_has_not_made_does_not_count() {
        reduced(300, 0, 0, a(1, 0));

        assertThat(bookings(600, 0, a(1, 0))).containsExactly("PAYMENT A 2 600");
    }

    @Test
    void a_refund_of_an_amount_lowers_only_what_it_was_for() {
        reduced(50, 0, 0);
        returned(Kind.REFUND, 50);
        var lowered =
                new LineItem(
                        b(1, 0).productId(), LocalizedText.of("B"), 200, 1, null, 50, 0, null, 50);

        assertThat(bookings(550, 50, a(1, 0), lowered))
                .containsExactly("PAYMENT A 1 300, B 1 200, DELIVERY 0 50", "REFUND B 0 -50");
        assertThat(bookings(550, 0, a(1, 0), b(1, 0)))
                .containsExactly(
                        "PAYMENT A 1 300, B 1 200, DELIVERY 0 50", "REFUND DELIVERY 0 -50");
    }

    @Test
    void what_the_shop_retains_of_a_returned_bottle_stays_with_its_wine() {
        reduced(260, 40, 0, a(1, 0));
        returned(Kind.REFUND, 260);

        assertThat(bookings(500, 0, a(0, 0), b(1, 0)))
                .containsExactly("PAYMENT A 1 300, B 1 200", "REFUND A -1 -260");
    }

    @Test
    void the_rest_pays_for_the_free_delivery_and_the_coupon_that_it_has_lost() {
        hadFreeDelivery = true;
        reduced(220, 0, 50, a(1, 30));
        returned(Kind.REFUND, 220);

        assertThat(bookings(450, 30, a(0, 0), b(1, 0)))
                .containsExactly(
                        "PAYMENT A 1 270, B 1 180", "REFUND A -1 -270, B 0 20, DELIVERY 0 30");
    }

    @Test
    void a_lost_coupon_is_not_taken_for_a_delivery_that_was_paid_from_the_start() {
        reduced(250, 0, 20, a(1, 30));
        returned(Kind.REFUND, 250);

        assertThat(bookings(480, 30, a(0, 0), b(1, 0)))
                .containsExactly(
                        "PAYMENT A 1 270, B 1 180, DELIVERY 0 30", "REFUND A -1 -270, B 0 20");
    }

    @Test
    void the_last_refund_of_a_cancelled_order_may_be_confirmed_before_an_earlier_one() {
        isEnded = true;
        reduced(300, 0, 0, a(1, 0));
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
        reduced(600, 0, 0, a(2, 0));
        returned(Kind.REFUND, 600);

        assertThat(bookings(600, 0, a(2, 0)))
                .containsExactly("PAYMENT A 2 600", "REFUND A -2 -600");
    }

    @Test
    void a_refund_that_comes_back_and_is_paid_by_staff_counts_once() {
        reduced(200, 0, 0, b(1, 0));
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
                new LineItem(a(1, 0).productId(), LocalizedText.of("A"), 52, 2, null, 0, 0, 6, 0);

        var payment = order(312, 104, cases, b(1, 96)).bookings().getFirst();

        assertThat(payment.lines()).map(Booking.Line::bottles).containsExactly(12L, 1L, 0L);
        assertThat(payment.lines()).map(Booking.Line::discount).containsExactly(0L, 96L, 0L);
        assertThat(payment.lines()).map(Booking.Line::vat).containsExactly(9L, 10L, 9L);
        assertThat(payment.vat()).isEqualTo(28);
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
                0);
    }

    private void reduced(long amount, long retained, long repriced, LineItem... removed) {
        reductions.add(new Reduced(List.of(removed), amount, retained, repriced));
    }

    private void returned(Kind kind, long amount) {
        returns.add(new Returned(AT, kind, amount));
    }

    private PaidOrder order(long paid, long deliveryCost, LineItem... lines) {
        var id = new UUID(0, 3);
        return new PaidOrder(
                new OrderId(id),
                new CustomerId(id),
                null,
                isEnded,
                List.of(lines),
                deliveryCost,
                hadFreeDelivery,
                BigDecimal.TEN,
                AT,
                paid,
                null,
                reductions,
                returns);
    }

    /// Returns each booking as its kind, and the subject, units and amount of each line.
    private List<String> bookings(long paid, long deliveryCost, LineItem... lines) {
        return order(paid, deliveryCost, lines).bookings().stream()
                .map(it ->
                        it.lines().stream()
                                .map(PaidOrderTest::text)
                                .sorted()
                                .collect(Collectors.joining(", ", it.kind() + " ", "")))
                .toList();
    }

    private static String text(Booking.Line line) {
        var subject =
                line.subject() instanceof Split.Wine wine ? wine.title().en() : line.subject();
        return subject + " " + line.units() + " " + line.amount();
    }
}
