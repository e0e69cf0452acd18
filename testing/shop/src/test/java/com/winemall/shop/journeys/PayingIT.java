package com.winemall.shop.journeys;

import static com.winemall.shop.Shop.eventually;
import static com.winemall.shop.Stock.available;
import static com.winemall.shop.Wine.PRICE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.audit.AuditRule;
import com.winemall.shop.BankStatement;
import com.winemall.shop.Order;
import com.winemall.shop.Wine;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Paying")
class PayingIT extends Journey {

    @Test
    void after_a_declined_card_the_customer_keeps_the_bottle_and_pays_with_another() {
        var wine = merchant.addWine(1);
        var order = shop.newShopper().order(wine, 1);

        assertThat(outcomeOf(order.tryToPay("tok_declined"))).isEqualTo("PAYMENT_DECLINED");
        assertThat(merchant.stockOf(wine)).isEqualTo(available(0).andHeld(1));
        order.pay();

        assertThat(charged()).isEqualTo(PRICE);
    }

    @Test
    void a_card_is_charged_once_although_the_response_of_the_provider_is_lost() {
        var wine = merchant.addWine(1);
        var order = shop.newShopper().order(wine, 1);

        order.tryToPay("tok_lost_reply").expect(200, 202);

        order.awaitStatus("PREPARING");
        assertThat(charged()).isEqualTo(PRICE);
    }

    @Test
    void a_payment_after_the_deadline_takes_no_money_and_the_bottle_goes_to_the_next_customer() {
        var wine = merchant.addWine(1);
        var late = shop.newShopper().order(wine, 1);

        shop.advanceClockTo(late.paymentDueAt());
        late.tryToPay("tok_ok").expect(409, 410);
        assertThat(charged()).isZero();

        merchant.awaitStock(wine, available(1));
        shop.newShopper().buy(wine, 1);
    }

    @Test
    void a_payment_in_progress_keeps_its_bottle_for_one_grace_period() {
        var wine = merchant.addWine(2);
        var slow = shop.newShopper().order(wine, 1);
        var abandoned = shop.newShopper().order(wine, 1);
        var deadline = abandoned.paymentDueAt();
        var orders = List.of(slow, abandoned);
        for (var order : orders) {
            order.customer()
                    .login()
                    .post(order.path() + "/payment-sessions", Map.of("opensWindow", true))
                    .expect(201);
        }

        shop.advanceClockTo(deadline);
        await().until(() -> orders.stream().allMatch(it -> it.paymentDueAt().isAfter(deadline)));
        shop.advanceClockTo(deadline.plusSeconds(120));
        assertThat(merchant.stockOf(wine)).isEqualTo(available(0).andHeld(2));
        slow.pay();
        shop.advanceClockTo(deadline.plusSeconds(180));

        abandoned.awaitStatus("TIMEOUT");
        merchant.awaitStock(wine, available(1));
        assertThat(charged()).isEqualTo(PRICE);
    }

    @Test
    void a_customer_who_pays_at_the_bank_and_never_returns_gets_the_order() throws Exception {
        var order = shop.newShopper().order(merchant.addWine(1), 1);

        payImmediately(paymentPageOf(order));

        order.awaitStatus("PREPARING");
        assertThat(charged()).isEqualTo(PRICE);
    }

    @Test
    void money_that_arrives_after_the_bottle_is_gone_is_refunded() throws Exception {
        var wine = merchant.addWine(1);
        var late = shop.newShopper().order(wine, 1);
        var page = paymentPageOf(late);
        shop.advanceClockTo(late.paymentDueAt());
        late.awaitStatus("TIMEOUT");
        merchant.awaitStock(wine, available(1));
        shop.newShopper().buy(wine, 1);

        payImmediately(page);

        awaitRefund(PRICE);
        assertThat(late.status()).isEqualTo("TIMEOUT");
    }

    private static String paymentPageOf(Order order) {
        order.awaitStatus("NOTPAYED");
        var session = order.customer().login().post(order.path() + "/payment-sessions", Map.of());
        session.expect(201);
        return session.body().path("url").asString();
    }

    private static void payImmediately(String page) throws IOException, InterruptedException {
        var request =
                HttpRequest.newBuilder(URI.create(page + "/immediate-payment"))
                        .POST(HttpRequest.BodyPublishers.noBody())
                        .build();
        try (var browser = HttpClient.newHttpClient()) {
            assertThat(browser.send(request, HttpResponse.BodyHandlers.discarding()).statusCode())
                    .isEqualTo(303);
        }
    }

    @Test
    void a_transfer_that_comes_the_next_day_pays_the_order() {
        var wine = merchant.addWine(1);
        var order = orderToPayByTransfer(wine);

        shop.advanceClock(Duration.ofDays(1));
        var transfer =
                Map.of(
                        "id",
                        UUID.randomUUID(),
                        "kind",
                        "RECEIVED",
                        "means",
                        "TRANSFER",
                        "amount",
                        PRICE);
        merchant.post(order.path() + "/money-entries", transfer);

        order.awaitStatus("PREPARING").customer().awaitEmails("ORDER_PAID");
        assertThat(merchant.stockOf(wine)).isEqualTo(available(0));
        assertThat(charged()).isZero();
    }

    @Test
    @Tag("slow")
    void each_part_of_a_transfer_and_each_correction_has_the_email_that_the_audit_expects() {
        var order = orderToPayByTransfer(merchant.addWine(1));

        record(order, "RECEIVED", 1_000);
        record(order, "RECEIVED", PRICE - 1_000);
        order.awaitStatus("PREPARING");
        var mistake = record(order, "RECEIVED", 500);
        merchant.login().delete(order.path() + "/money-entries/" + mistake).expect(200);
        record(order, "RECEIVED", 1_000);
        record(order, "REPAID", 1_000);

        eventually()
                .untilAsserted(() ->
                        assertThat(shop.emailsTo(order.customer().login().email()))
                                .filteredOn("OFFLINE_PAYMENT_RECORDED"::equals)
                                .hasSize(5));
        shop.advanceClock(AuditRule.PROGRESS_HAS_EMAIL.grace().plusMinutes(1));
        shop.assertAuditHolds();
    }

    @Test
    @Tag("slow")
    void a_bank_statement_pays_an_order_and_its_late_transfer_fills_the_one_that_has_lapsed() {
        var wine = merchant.addWine(2);
        var late = orderToPayByTransfer(wine);
        shop.advanceClockTo(late.paymentDueAt());
        late.awaitStatus("TIMEOUT");
        merchant.awaitStock(wine, available(2));
        var inTime = orderToPayByTransfer(wine);
        var statement =
                BankStatement.of(shop).credit("Kim", PRICE, inTime).credit("Lee", PRICE, late);

        assertThat(statement.upload().get("matched").asInt()).isEqualTo(2);
        var shown =
                merchant.read("/api/bank-transfers?state=MATCHED&size=100")
                        .get("content")
                        .valueStream()
                        .filter(it ->
                                List.of(inTime.id(), late.id())
                                        .contains(it.get("orderId").asString()))
                        .map(it ->
                                Map.of(
                                        "id",
                                        it.get("id"),
                                        "orderId",
                                        it.get("orderId"),
                                        "accept",
                                        it.get("effect")))
                        .toList();
        merchant.post("/api/bank-transfers/confirmations", Map.of("transfers", shown));

        inTime.awaitStatus("PREPARING").customer().awaitEmails("ORDER_PAID");
        eventually()
                .untilAsserted(() ->
                        assertThat(
                                        merchant.login()
                                                .post(late.path() + "/reinstatement", Map.of())
                                                .status())
                                .isEqualTo(200));
        merchant.awaitStock(wine, available(0));
        assertThat(statement.upload().get("duplicates").asInt()).isEqualTo(2);
    }

    @Test
    @Tag("slow")
    void a_transfer_that_never_comes_gets_a_reminder_and_then_frees_the_bottle() {
        var wine = merchant.addWine(1);
        var order = orderToPayByTransfer(wine);

        shop.advanceClockTo(order.paymentDueAt().minus(Duration.ofHours(1)));
        order.customer().awaitEmails("OFFLINE_PAYMENT_REMINDER");
        assertThat(merchant.stockOf(wine)).isEqualTo(available(0).andHeld(1));

        shop.advanceClockTo(order.paymentDueAt());
        order.awaitStatus("TIMEOUT");
        merchant.awaitStock(wine, available(1));
    }

    @Test
    void
            a_transfer_that_was_recorded_for_the_wrong_order_is_corrected_and_fills_the_right_one_late() {
        var wine = merchant.addWine(9);
        var wrong = orderToPayByTransfer(wine);
        var right = orderToPayByTransfer(wine);
        var slip = UUID.randomUUID();
        merchant.post(
                wrong.path() + "/money-entries",
                Map.of("id", slip, "kind", "RECEIVED", "means", "TRANSFER", "amount", PRICE));
        wrong.awaitStatus("PREPARING").customer().awaitEmails("ORDER_PAID");
        shop.advanceClockTo(right.paymentDueAt());
        right.awaitStatus("TIMEOUT").customer().awaitEmails("ORDER_TIMED_OUT");
        assertThat(sold(wine)).containsExactly(PRICE);

        merchant.login().delete(wrong.path() + "/money-entries/" + slip).expect(200);
        assertThat(wrong.status()).isEqualTo("NOTPAYED");
        assertThat(sold(wine)).isEmpty();
        eventually()
                .untilAsserted(() ->
                        assertThat(wrong.customer().emails())
                                .filteredOn("PAYMENT_INSTRUCTIONS"::equals)
                                .hasSize(2));
        assertOutdated(emailAbout(wrong, "ORDER_PAID"));
        shop.assertAuditHolds();

        var late =
                Map.of(
                        "payment",
                        Map.of("id", UUID.randomUUID(), "means", "TRANSFER", "amount", PRICE));
        merchant.login().patch(wine.path(), Map.of("forSale", false)).expect(200);
        assertThat(outcomeOf(merchant.login().post(right.path() + "/reinstatement", late)))
                .isEqualTo("NO_STOCK_TO_REINSTATE");
        merchant.login().patch(wine.path(), Map.of("forSale", true)).expect(200);
        var id = merchant.post(right.path() + "/reinstatement", late).path("id").asString();
        new Order(right.customer(), id).awaitStatus("PREPARING");
        right.customer().awaitEmails("OFFLINE_PAYMENT_RECORDED", "ORDER_PAID");
        assertThat(merchant.post(right.path() + "/reinstatement", late).path("id").asString())
                .isEqualTo(id);

        shop.advanceClockTo(wrong.paymentDueAt().minus(Duration.ofHours(1)));
        wrong.customer().awaitEmails("OFFLINE_PAYMENT_REMINDER");
        wrong.pay();

        eventually()
                .untilAsserted(() ->
                        assertThat(wrong.customer().emails())
                                .filteredOn("ORDER_PAID"::equals)
                                .hasSize(2));
        assertThat(charged()).isEqualTo(PRICE);
        assertThat(sold(wine)).containsExactly(2 * PRICE);
        assertThat(merchant.stockOf(wine)).isEqualTo(available(7));
    }

    /// Returns the wine's takings in the report of the last month, if it has a row there.
    private List<Long> sold(Wine wine) {
        var today = LocalDate.ofInstant(shop.now(), ZoneOffset.UTC);
        return merchant.read(
                        "/api/reports/sales?limit=1000&from=%s&until=%s"
                                .formatted(today.minusDays(30), today.plusDays(1)))
                .path("wines")
                .valueStream()
                .filter(it -> it.path("productId").asString().equals(wine.id()))
                .map(it -> it.findValue("gross").asLong())
                .toList();
    }

    @Test
    @Tag("slow")
    void a_new_bank_account_is_announced_and_no_earlier_request_to_pay_can_be_sent_again() {
        var order = orderToPayByTransfer(merchant.addWine(1));
        var first = emailAbout(order, "PAYMENT_INSTRUCTIONS");

        merchant.changeSettings(
                "paymentMethods", it -> it.withObjectProperty("account").put("bank", "Other Bank"));
        order.customer().awaitEmails("PAYMENT_REQUEST_REVISED");

        var revised = emailAbout(order, "PAYMENT_REQUEST_REVISED");
        assertThat(merchant.read(revised + "/text").get("text").asString()).contains("Other Bank");
        assertThat(merchant.read(first + "/text").get("text").asString()).contains("Example Bank");
        assertOutdated(first);
        merchant.post(
                order.path() + "/money-entries",
                Map.of(
                        "id",
                        UUID.randomUUID(),
                        "kind",
                        "RECEIVED",
                        "means",
                        "TRANSFER",
                        "amount",
                        PRICE));
        order.customer().awaitEmails("ORDER_PAID");
        assertOutdated(revised);
    }

    /// Returns the path of the order's email of this kind.
    private String emailAbout(Order order, String kind) {
        return merchant.read("/api/notifications?orderId=" + order.id())
                .get("content")
                .valueStream()
                .filter(it -> it.get("kind").asString().equals(kind))
                .map(it -> "/api/notifications/" + it.get("id").asString())
                .findAny()
                .orElseThrow();
    }

    private void assertOutdated(String email) {
        assertThat(outcomeOf(merchant.login().post(email + "/resend", Map.of())))
                .isEqualTo("EMAIL_OUTDATED");
    }

    private UUID record(Order order, String kind, long amount) {
        var id = UUID.randomUUID();
        merchant.post(
                order.path() + "/money-entries",
                Map.of(
                        "id",
                        id,
                        "kind",
                        kind,
                        "means",
                        "TRANSFER",
                        "amount",
                        amount,
                        "acceptDifference",
                        true));
        return id;
    }

    private Order orderToPayByTransfer(Wine wine) {
        merchant.offerAllPaymentMethods();
        var shopper = shop.newShopper();
        var order = shopper.order(wine, 1);
        shopper.login()
                .put(order.path() + "/payment-method", Map.of("method", "TRANSFER"))
                .expect(200);
        shopper.awaitEmails("PAYMENT_INSTRUCTIONS");
        return order;
    }
}
