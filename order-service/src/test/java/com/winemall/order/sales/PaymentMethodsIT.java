package com.winemall.order.sales;

import static com.winemall.order.Concurrently.inBackground;
import static com.winemall.order.sales.SalePlanJson.plan;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.audit.AuditRule;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent.PaymentAuthorized;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.order.backoffice.statement.Booking;
import com.winemall.order.backoffice.statement.MoneyMovementRepository;
import com.winemall.order.live.GatewayFeed;
import com.winemall.order.providers.InMemoryPaymentProvider;
import com.winemall.spreadsheets.export.XlsxWriter;
import com.winemall.starter.settings.SettingsReadModel;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.poi.ss.usermodel.DataFormatter;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

@OrderServiceTest
class PaymentMethodsIT {

    private static final String ONLINE = "{\"method\":\"PROVIDER\"}";
    private static final String AT_PICKUP = "{\"method\":\"AT_PICKUP\"}";
    private static final String TRANSFER = "{\"method\":\"TRANSFER\"}";
    private static final String TRANSFER_FOR_CLUB =
            "{\"method\":\"TRANSFER\",\"groupIds\":[\"%s\"]}".formatted(new UUID(0, 1));

    @Autowired private SettingsReadModel readModel;
    @Autowired private JdbcClient jdbc;
    @Autowired private InMemoryPaymentProvider provider;
    @AutoClose private final Shop shop;

    PaymentMethodsIT(@LocalServerPort int port) {
        this.shop = new Shop(port);
    }

    /// Other tests rely on the values of the properties.
    @AfterEach
    void reset_all_changes() {
        provider.setUp(true);
        jdbc.sql("delete from settings_change").update();
        readModel.store("{\"version\":%d}".formatted(readModel.get().version() + 1));
        readModel.refresh();
    }

    @Test
    void a_shop_without_a_provider_needs_another_method_and_cannot_lose_it() {
        provider.setUp(false);
        assertThat(gaps()).contains("PAYMENT_METHODS");

        offer(AT_PICKUP).expect(200);

        assertThat(gaps()).doesNotContain("PAYMENT_METHODS");
        offer(ONLINE).assertProblem(409, "NO_PAYMENT_METHOD");
        offer(TRANSFER_FOR_CLUB).expect(400);
        offer(AT_PICKUP, AT_PICKUP).expect(400);
        offer().expect(400);
    }

    @Test
    void the_order_of_a_release_has_the_methods_of_that_release() {
        offer(ONLINE, AT_PICKUP, TRANSFER).expect(200);
        try (var merchant = new Merchant(shop.admin, jdbc)) {
            var sale = merchant.opened(plan().quantity(1));
            var order =
                    shop.customer
                            .post("/api/sales/" + sale + "/entries", "{\"quantity\":1}")
                            .expect(201)
                            .orderId();

            merchant.change(
                            sale,
                            "{\"paymentMethods\":[%s,%s]}".formatted(AT_PICKUP, TRANSFER_FOR_CLUB))
                    .expect(200);

            assertThat(shop.get(order, "/payment-methods").content())
                    .isEqualTo("{\"methods\":[{\"method\":\"AT_PICKUP\",\"within\":\"PT72H\"}]}");
            shop.customer
                    .post(order, "payment-sessions")
                    .assertProblem(409, "PAYMENT_METHOD_NOT_OFFERED");
            shop.customer.pay(order, "tok_ok").assertProblem(409, "PAYMENT_METHOD_NOT_OFFERED");
            shop.newCustomer().get("/api/orders/" + order + "/payment-methods").expect(404);

            merchant.change(sale, "{\"paymentMethods\":null}").expect(200);
            assertThat(shop.get(order, "/payment-methods").at("methods")).hasSize(3);
        }
    }

    @Test
    void a_checkout_has_the_methods_of_the_customers_groups() {
        offer(ONLINE, TRANSFER_FOR_CLUB).expect(200);
        var token = TestTokens.inGroup(shop.customer.id(), new UUID(0, 1));
        var order = shop.placed();

        try (var page = GatewayFeed.at(shop.customer.port(), token)) {
            page.awaitFrame("order", order, "PENDING");
            shop.accept(order);

            var pushed = page.awaitFrame("order", order, "NOTPAYED").get("checkout");
            var path = "/api/orders/" + order + "/checkout";
            assertThat(pushed.get("methods").findValuesAsString("method"))
                    .containsExactly("PROVIDER", "TRANSFER");
            assertThat(shop.customer.withToken(token).get(path).body()).isEqualTo(pushed);
            assertThat(shop.customer.get(path).at("methods")).hasSize(1);
        }
    }

    @Test
    void the_books_have_a_transfer_with_its_correction_and_its_refund() throws IOException {
        var order = awaitingTransfer();
        var slip = record(order, "RECEIVED", 7_900);
        withdraw(order, slip);
        pay(order, 80_000);
        record(order, "REPAID", 1_000);
        var refund = shop.refund(shop.deliver(order), 5_000).text("id");
        shop.admin
                .post(
                        "/api/payments/refunds/" + refund + "/settlement",
                        "{\"settlement\":\"in cash\"}")
                .expect(200);

        assertThat(statementOf(order, "Payments and refunds", 1, 6, 11))
                .containsExactly(
                        "Payment|79,000|Bank transfer",
                        "Refund paid by staff|-5,000|Bank transfer");
        assertThat(statementOf(order, "Money recorded by staff", 1, 3, 4))
                .containsExactly(
                        "Received|Bank transfer|7,900",
                        "Correction|Bank transfer|-7,900",
                        "Received|Bank transfer|80,000",
                        "Repaid|Bank transfer|-1,000",
                        "Refund|in cash|-5,000");
        assertThat(
                        shop.admin
                                .with("Accept", "text/csv")
                                .get("/api/orders?scope=all&q=" + order)
                                .content())
                .containsPattern("TRANSFER\"?,\"?79000");
        assertThat(shop.brokenChecks()).noneMatch(it -> it.contains(order.toString()));
    }

    @Test
    void a_withdrawn_payment_is_a_correction_and_leaves_no_refund_after_a_cancellation()
            throws IOException {
        var order = awaitingTransfer();
        var slip = pay(order, Shop.TOTAL);
        assertThat(spent()).isEqualTo(Shop.TOTAL);

        withdraw(order, slip);

        assertThat(shop.get(order).text("status")).isEqualTo("NOTPAYED");
        assertThat(spent()).isZero();
        assertThat(shop.brokenChecks()).noneMatch(it -> it.contains(order.toString()));
        shop.customer.post(order, "cancellation").expect(202);
        assertThat(shop.get(order, "/refunds?all=true").content()).isEqualTo("[]");
        assertThat(statementOf(order, "Payments and refunds", 1, 6))
                .containsExactly("Payment|79,000", "Correction|-79,000");
        assertThat(shop.brokenChecks()).noneMatch(it -> it.contains(order.toString()));
    }

    @Test
    void a_withdrawn_payment_keeps_its_bookings_with_their_countries(
            @Autowired MoneyMovementRepository movements) {
        var order = awaitingTransfer();
        var slip = pay(order, Shop.TOTAL);
        var toVienna =
                """
                {"address":{"recipient":"Kim","phone":"010-2345-6789","postalCode":"1010",
                            "line1":"1 Graben","town":"Wien","country":"AT"}}
                """;
        shop.admin.put("/api/orders/" + order + "/address", toVienna).expect(200);
        var before = movements.bookingsOf(Set.of(order));

        withdraw(order, slip);

        assertThat(movements.bookingsOf(Set.of(order)))
                .startsWith(before.toArray(Booking[]::new))
                .map(it -> it.kind() + " " + it.country())
                .containsExactly("PAYMENT null", "REVERSAL null", "REBOOKING AT", "CORRECTION AT");
    }

    @Test
    void a_mistake_that_is_found_after_the_cancellation_is_a_correction_too() throws IOException {
        var order = awaitingTransfer();
        var slip = pay(order, Shop.TOTAL);
        shop.customer.post(order, "cancellation").expect(202);

        withdraw(order, slip);

        assertThat(shop.get(order, "/refunds?all=true").content()).isEqualTo("[]");
        assertThat(statementOf(order, "Payments and refunds", 1, 6))
                .containsExactly("Payment|79,000", "Correction|-79,000");
    }

    @Test
    void delivered_wine_whose_entry_was_withdrawn_is_sold_again_when_its_money_comes()
            throws IOException {
        var order = awaitingTransfer();
        var slip = pay(order, Shop.TOTAL);
        shop.deliver(order);

        withdraw(order, slip);
        assertThat(spent()).isZero();
        shop.refund(order, 5_000);
        record(order, "RECEIVED", 74_000);

        assertThat(spent()).isEqualTo(74_000);
        assertThat(statementOf(order, "Payments and refunds", 1, 6))
                .containsExactly("Payment|79,000", "Correction|-79,000", "Payment|74,000");
        assertThat(shop.brokenChecks()).noneMatch(it -> it.contains(order.toString()));
    }

    @Test
    void a_charge_of_the_providers_window_after_a_transfer_is_refunded_and_listed(
            @Autowired InMemoryPaymentProvider provider) {
        var order = awaitingTransfer();
        pay(order, Shop.TOTAL);
        provider.chargeLate(order, Shop.TOTAL);

        shop.webhook("good", order + " tok_ok").expect(204);

        await().untilAsserted(() -> {
            var listed = shop.admin.get("/api/payments/duplicate-payments").expect(200);
            assertThat(listed.values("orderId")).contains(order.toString());
            assertThat(listed.values("state")).containsOnly("REFUNDED");
        });
        assertThat(provider.booksOf(order).returned()).isEqualTo(Shop.TOTAL);
        assertThat(spent()).isEqualTo(Shop.TOTAL);
        assertDueEmails(order, "ORDER_PAID", "OFFLINE_PAYMENT_RECORDED PAID_TWICE 79000 1");
    }

    @Test
    void the_audit_expects_an_email_for_each_entry_but_the_one_that_pays_the_order() {
        var order = awaitingTransfer();
        record(order, "RECEIVED", 9_000);
        assertDueEmails(order, "OFFLINE_PAYMENT_RECORDED RECEIVED 9000 1");

        pay(order, 70_000);

        assertDueEmails(order, "ORDER_PAID", "OFFLINE_PAYMENT_RECORDED RECEIVED 9000 1");
    }

    @Test
    void the_audit_expects_no_email_for_money_from_before_its_start() {
        var order = awaitingTransfer();
        record(order, "RECEIVED", 9_000);

        jdbc.sql("insert into offline_email_start (at) values ('infinity')").update();
        try {
            var due = shop.admin.get("/audit/due-emails?ids=" + order).expect(200).body();

            assertThat(due.at("/0/items").toString()).isEqualTo("[]");
        } finally {
            jdbc.sql("delete from offline_email_start").update();
        }
    }

    /// Also asserts that a repair could write each of them.
    private void assertDueEmails(OrderId order, String... items) {
        assertThat(
                        shop.admin
                                .get("/audit/due-emails?ids=" + order)
                                .expect(200)
                                .body()
                                .at("/0/items")
                                .valueStream()
                                .map(JsonNode::asString))
                .containsExactlyInAnyOrder(items);
        assertThat(shop.admin.get("/repairs/order-events/" + order).expect(200).values("item"))
                .contains(items);
    }

    @Test
    void the_report_of_sales_has_a_row_for_each_method() {
        var order = awaitingTransfer();
        pay(order, Shop.TOTAL);
        change("payment set captured_at = '2011-06-10Z' where order_id", order);

        var report = shop.admin.get("/api/reports/sales?from=2011-06-01&until=2011-06-30");

        assertThat(report.text("/methods/0/method")).isEqualTo("TRANSFER");
        assertThat(report.number("/methods/0/figures/gross")).isEqualTo(Shop.TOTAL);
    }

    @Test
    void the_audit_compares_a_transfer_with_the_entries_and_not_with_the_provider() {
        var order = awaitingTransfer();
        pay(order, Shop.TOTAL);
        TestClock.RUNNING.advance(AuditRule.PAYMENT_MATCHES_PROVIDER.grace());
        change("customer_order set money_balance = 1 where id", order);

        var broken = shop.brokenChecks();

        change("customer_order set money_balance = 0 where id", order);
        assertThat(broken)
                .filteredOn(it -> it.contains(order.toString()))
                .singleElement()
                .asString()
                .contains(AuditRule.RECORDED_MONEY_MATCHES_PAYMENT.name());
    }

    @Test
    void a_customer_who_has_chosen_a_transfer_still_sees_the_account_when_it_is_turned_off() {
        var order = awaitingTransfer();

        offer(ONLINE).expect(200);

        assertThat(shop.get(order, "/payment-methods").text("/account/number")).isEqualTo("110-1");
        pay(order, Shop.TOTAL);
    }

    private TestResponse offer(String... methods) {
        return shop.admin.put(
                "/api/settings/payment-methods",
                """
                {"basedOn":%d,"value":{"offered":[%s],"atPickupWithin":"P3D","transferWithin":"P2D",
                 "account":{"bank":"Vine Bank","number":"110-1","holder":"Cellar"}}}
                """
                        .formatted(readModel.get().version(), String.join(",", methods)));
    }

    private String gaps() {
        return shop.admin.get("/api/opening").expect(200).at("gaps").toString();
    }

    private OrderId awaitingTransfer() {
        offer(TRANSFER).expect(200);
        var order = shop.paymentRequested();
        shop.customer.put("/api/orders/" + order + "/payment-method", TRANSFER).expect(200);
        return order;
    }

    private void withdraw(OrderId order, UUID entry) {
        shop.admin.delete("/api/orders/" + order + "/money-entries/" + entry).expect(200);
    }

    private long spent() {
        return shop.admin
                .get("/api/customers/" + shop.customer.id() + "/spending")
                .expect(200)
                .number("spent");
    }

    private UUID pay(OrderId order, long amount) {
        var recorded = inBackground(() -> record(order, "RECEIVED", amount));
        shop.saga.await(order, PaymentAuthorized.class);
        shop.saga.commitStock(order);
        var entry = recorded.join();
        shop.customer.awaitStatus(order, "PREPARING");
        return entry;
    }

    private UUID record(OrderId order, String kind, long amount) {
        var id = UUID.randomUUID();
        var entry =
                """
                {"id":"%s","kind":"%s","means":"TRANSFER","amount":%d,"acceptDifference":true}
                """
                        .formatted(id, kind, amount);
        shop.admin.post(order, "money-entries", entry).expect(200);
        return id;
    }

    private void change(String update, OrderId order) {
        jdbc.sql("update " + update + " = ?").param(order.value()).update();
    }

    /// Returns these columns of the order's rows in a sheet of today's statement.
    private List<String> statementOf(OrderId order, String sheet, int... columns)
            throws IOException {
        var today = LocalDate.ofInstant(TestClock.now(), readModel.get().zone());
        var file =
                shop.admin
                        .with("Accept", XlsxWriter.TYPE)
                        .get(
                                "/api/payments/statement?from="
                                        + today.minusDays(1)
                                        + "&until="
                                        + today)
                        .expect(200);
        var formatter = new DataFormatter(Locale.US);
        List<String> rows = new ArrayList<>();
        try (var workbook = new XSSFWorkbook(new ByteArrayInputStream(file.response().body()))) {
            for (var row : workbook.getSheet(sheet)) {
                if (formatter.formatCellValue(row.getCell(2)).equals(order.number())) {
                    rows.add(
                            IntStream.of(columns)
                                    .mapToObj(it -> formatter.formatCellValue(row.getCell(it)))
                                    .collect(Collectors.joining("|")));
                }
            }
        }
        return rows;
    }
}
