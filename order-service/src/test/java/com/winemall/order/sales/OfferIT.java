package com.winemall.order.sales;

import static com.winemall.order.PassingTime.awaitAsTimePasses;
import static com.winemall.order.sales.SalePlanJson.plan;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.audit.AuditRule;
import com.winemall.audit.Invariant;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.order.OrderEvent.OrderAdjusted;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.contracts.order.SaleNotice;
import com.winemall.contracts.order.SaleNotice.SaleCancelled;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.topic.Topics;
import com.winemall.firstcome.redis.PoolScriptClient;
import com.winemall.order.Client;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Saga;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.test.TestClock;
import com.winemall.test.TestTopic;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Sales with several wines.
@OrderServiceTest
class OfferIT {

    private static final long PRICE = 9_000;

    @AutoClose private final Shop shop;
    @AutoClose private final Merchant merchant;
    private final JdbcClient jdbc;
    private final ProductId red = new ProductId(UUID.randomUUID());
    private final ProductId white = new ProductId(UUID.randomUUID());
    private final ProductId sweet = new ProductId(UUID.randomUUID());

    OfferIT(@LocalServerPort int port, JdbcClient jdbc) {
        this.jdbc = jdbc;
        shop = new Shop(port);
        merchant = new Merchant(shop.admin, jdbc);
        Stream.of(red, white, sweet).forEach(it -> merchant.warehouse.has(it, 100));
    }

    @Test
    void one_click_buys_three_wines_of_which_one_is_cancelled_and_then_the_rest() {
        try (var notices = TestTopic.open(Topics.ORDER_NOTICES, SaleNotice.class)) {
            var sale = merchant.opened(offerOf(red, white, sweet));
            var order = shop.pay(ordered(sale, shop.customer, red, white, sweet));
            var report = shop.admin.get("/api/reports/sales?saleId=" + sale).expect(200);
            assertThat(report.at("/wines").findValuesAsString("productId"))
                    .containsExactlyInAnyOrder(red.toString(), white.toString(), sweet.toString());
            var ofRed = ordered(sale, shop.newCustomer(), red);
            var request = "/api/sales/" + sale + "/allocation-requests/me";
            shop.customer.put(request + "?productId=" + white, "{\"quantity\":3}").expect(200);
            assertThat(shop.customer.get(request + "?productId=" + white).number("quantity"))
                    .isEqualTo(3);
            assertThat(shop.customer.get(request).number("quantity")).isZero();
            assertThat(each(merchant.view(sale), "remaining")).containsExactly("6", "8", "8");

            var one = cancelledSale(sale, "?productId=" + red, "Corked.");

            assertThat(one.number("cancelled")).isEqualTo(2);
            assertThat(shop.saga.await(order, OrderRefunded.class).amount()).isEqualTo(2 * PRICE);
            shop.saga.settleStock(shop.saga.await(order, OrderAdjusted.class));
            shop.admin.awaitStatus(order, "PREPARING");
            shop.admin.awaitStatus(ofRed, "CANCELLED");
            var end = TestClock.now().plusSeconds(9_000).truncatedTo(ChronoUnit.SECONDS);
            var rest = merchant.endAt(sale, end).expect(200);
            assertThat(rest.time("endsAt")).isEqualTo(end);
            assertThat(rest.text("status")).isEqualTo("OPEN");
            assertThat(rest.has("cancellationMessage")).isFalse();
            assertThat(each(rest, "status")).containsExactly("CLOSED", "OPEN", "OPEN");
            ordered(sale, shop.newCustomer(), sweet);

            var all = cancelledSale(sale, "", "Flooded.");

            assertThat(all.number("cancelled")).isEqualTo(3);
            assertThat(all.number("notified")).isEqualTo(2);
            assertThat(merchant.view(sale).text("cancellationMessage")).isEqualTo("Flooded.");
            assertThat(
                            notices.await(
                                    4,
                                    it -> it instanceof SaleCancelled && it.saleId().equals(sale)))
                    .extracting(SaleNotice::ticket)
                    .containsExactlyInAnyOrder(1L, 1L, 0L, 0L);
        }
    }

    @Test
    void a_click_takes_what_is_left_and_waits_for_the_rest_and_the_log_proves_it(
            @TempDir Path directory, @Autowired List<Invariant> invariants) throws Exception {
        var sale = merchant.created(offerOf(red, white, sweet).perCustomer(10).withWaitlist());
        merchant.change(sale, "{\"minimumBottles\":3}").expect(200);
        merchant.command(sale, "open").expect(200);
        await().until(() ->
                each(merchant.view(sale), "status").equals(List.of("OPEN", "OPEN", "OPEN")));
        var path = "/api/sales/" + sale;
        var entries = path + "/entries";
        var customer = shop.customer;
        customer.post(entries, items(1, red, white)).assertProblem(409, "BELOW_MINIMUM");
        var first = shop.newCustomer().post(entries, items(10, white, sweet)).expect(201);
        customer.post(entries, items(3, red, white)).assertProblem(409, "SOLD_OUT");

        var click =
                customer.post(
                                entries,
                                items(3, red, white, sweet)
                                        .replace("]}", "],\"acceptsFewer\":true}"))
                        .expect(201);

        assertThat(each(customer.get(entries + "/me"), "quantity")).containsExactly("3", "0", "0");
        assertThat(click.number("/items/2/position")).isOne();
        assertThat(shop.admin.get(path + "/holders?productId=" + white).expect(200).content())
                .contains(first.orderId().toString())
                .doesNotContain(click.orderId().toString());
        shop.newCustomer().post(entries, items(3, red)).expect(201);
        customer.delete(entries + "/me?productId=" + sweet).expect(204);
        shop.saga.cancel(first.orderId(), CancelReason.STOCK_LOST);
        var served =
                shop.saga.await(
                        OrderPlaced.class,
                        it ->
                                it.customerId().equals(customer.id())
                                        && !it.orderId().equals(click.orderId()));
        assertThat(served.lines()).extracting("productId").containsExactly(white);
        assertThat(shop.admin.get(path + "/audit?productId=" + white).number("held")).isEqualTo(3);
        var rules =
                Set.of(
                        AuditRule.ADMISSIONS_ARE_COUNTED,
                        AuditRule.ENTRIES_WITHIN_LIMIT,
                        AuditRule.ADMISSION_MATCHES_ORDER,
                        AuditRule.RELEASE_MATCHES_POOL);
        assertThat(invariants)
                .filteredOn(it -> rules.contains(it.rule()))
                .hasSameSizeAs(rules)
                .allSatisfy(it ->
                        assertThat(
                                        jdbc.sql(it.violations())
                                                .param("all", false)
                                                .param("ids", new String[] {sale.toString()})
                                                .query()
                                                .listOfRows())
                                .isEmpty());

        merchant.command(sale, "close").expect(200);
        var log =
                await().until(
                                () -> shop.visitor.get(path + "/admissions"),
                                it -> it.status() == 200)
                        .content();
        var verifier =
                new LogVerifier(
                        directory, sale, shop.visitor.get("/api/sales/receipt-keys").content());
        assertThat(verifier.verify(log, first.text("receipt")))
                .isEqualTo("4 admitted; the receipt is number 1\n");
        var otherWines = verifier.linked(log.replace("[0,10,10]", "[10,10]").lines().toList());
        assertThat(verifier.verify(otherWines, first.text("receipt")))
                .contains("the receipt has other units");
    }

    @Test
    void a_change_that_one_wine_rejects_changes_none() {
        var sale = merchant.opened(offerOf(red, white));
        ordered(sale, shop.customer, white);

        merchant.change(sale, items(1, red, white)).assertProblem(409, "UNITS_PROMISED");
        merchant.change(sale, items(10, red)).assertProblem(409, "WRONG_STATUS");

        assertThat(each(merchant.view(sale), "remaining")).containsExactly("10", "8");
        assertThat(each(merchant.change(sale, items(12, red, white)), "quantity"))
                .containsExactly("12", "12");
        var broken =
                shop.admin.post(
                        "/api/sales/" + sale + "/write-offs?productId=" + white,
                        "{\"quantity\":3,\"reason\":\"Dropped\"}");
        assertThat(each(broken, "remaining")).containsExactly("12", "7");
    }

    @Test
    void a_wine_that_lacks_bottles_joins_the_open_ones_when_it_has_them(
            @Autowired PoolScriptClient scripts) {
        merchant.warehouse.has(red, 4);
        var sale = merchant.opened(offerOf(red, white));
        assertThat(each(merchant.view(sale), "status")).containsExactly("SCHEDULED", "OPEN");
        ordered(sale, shop.customer, white);

        merchant.warehouse.receives(sale, 6);

        await().until(() -> merchant.view(sale).text("/items/0/status").equals("OPEN"));
        // Redis learns of the wine after the commit.
        await().until(() -> scripts.read(sale.value()).item(0).isOpen());
        ordered(sale, shop.newCustomer(), red, white);
    }

    @Test
    void planned_wines_can_be_replaced_and_a_removed_one_returns_its_units() {
        var sale = merchant.created(offerOf(red, white));
        var removed = itemOf(sale, white);
        merchant.view(removed).expect(404);
        merchant.command(removed, "close").expect(404);
        assertThat(shop.visitor.get("/api/sales").content())
                .contains(sale.toString())
                .doesNotContain(removed.toString());
        assertThat(merchant.change(sale, items(5, red, red)).invalidField()).isEqualTo("items");

        merchant.change(sale, items(5, red, sweet)).expect(200);
        var path = "/api/sales/" + sale + "?productId=";
        var changed = shop.admin.patch(path + sweet, "{\"quantity\":7,\"minimumBottles\":3}");

        assertThat(each(changed, "productId")).containsExactly(red.toString(), sweet.toString());
        assertThat(each(changed, "quantity")).containsExactly("5", "7");
        assertThat(changed.number("minimumBottles")).isEqualTo(3);
        shop.admin.patch(path + white, "{\"quantity\":7}").expect(404);
        merchant.awaitStored(removed, "CLOSED");
        merchant.delete(sale).expect(204);
        merchant.awaitStored(itemOf(sale, sweet), "CLOSED");
    }

    @Test
    void the_leftover_of_an_allocation_goes_to_the_item_of_its_wine() {
        var release = merchant.created(offerOf(red, white));
        var allocation = merchant.created(plan().product(white).allocation());
        var chosen =
                shop.admin.put(
                        "/api/allocations/" + allocation + "/leftover",
                        "{\"to\":\"RELEASE\",\"targetReleaseId\":\"%s\"}".formatted(release));
        assertThat(chosen.expect(200).text("/leftover/targetReleaseId"))
                .isEqualTo(release.toString());
        merchant.change(release, items(10, red)).assertProblem(409, "SALE_IS_TARGET_RELEASE");
        merchant.warehouse.passesOn(10, 20);

        merchant.command(allocation, "close").expect(200);

        awaitAsTimePasses()
                .untilAsserted(() ->
                        assertThat(each(merchant.view(release), "quantity"))
                                .containsExactly("10", "20"));
        assertThat(merchant.warehouse.targetReleaseOf(allocation))
                .isEqualTo(itemOf(release, white));
    }

    private static SalePlanJson offerOf(ProductId... wines) {
        var plan = plan().perCustomer(2);
        Stream.of(wines).forEach(it -> plan.item(it, PRICE));
        return plan;
    }

    /// Orders two bottles of each wine with one click, and lets the saga accept the order.
    private OrderId ordered(SaleId sale, Client customer, ProductId... wines) {
        var order =
                customer.post("/api/sales/" + sale + "/entries", items(2, wines))
                        .expect(201)
                        .orderId();
        assertThat(shop.saga.await(order, OrderPlaced.class).lines())
                .extracting("productId")
                .containsExactly((Object[]) wines);
        var lines =
                Stream.of(wines)
                        .map(it -> new PricedLine(it, LocalizedText.of("Wine"), PRICE, 2))
                        .toList();
        shop.saga.send(Saga.completed(order, lines, 0, 0, Shop.WINDOW));
        customer.awaitStatus(order, "NOTPAYED");
        return order;
    }

    private TestResponse cancelledSale(SaleId sale, String query, String message) {
        var path = "/api/sales/" + sale + "/cancellation" + query;
        shop.admin.post(path, "{\"message\":\"%s\"}".formatted(message)).expect(200);
        return awaitAsTimePasses()
                .until(() -> shop.admin.get(path), it -> it.at("finished").asBoolean());
    }

    private static String items(int quantity, ProductId... wines) {
        return Stream.of(wines)
                .map(it -> "{\"productId\":\"%s\",\"quantity\":%d}".formatted(it, quantity))
                .collect(Collectors.joining(",", "{\"items\":[", "]}"));
    }

    private static List<String> each(TestResponse sale, String field) {
        return sale.expect(200)
                .at("items")
                .valueStream()
                .map(it -> it.path(field).asString())
                .toList();
    }

    private SaleId itemOf(SaleId sale, ProductId wine) {
        return new SaleId(
                jdbc.sql("select id from sale where offer_id = ? and product_id = ?")
                        .params(sale.value(), wine.value())
                        .query(UUID.class)
                        .single());
    }
}
