package com.winemall.order.backoffice.exports;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Saga;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.core.payments.PaymentProvider.Dispute;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundFailed;
import com.winemall.order.providers.InMemoryPaymentProvider;
import com.winemall.order.sales.InMemoryUserClient;
import com.winemall.spreadsheets.export.XlsxWriter;
import com.winemall.test.TestClock;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import javax.sql.DataSource;
import org.apache.poi.ss.usermodel.DataFormatter;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The files for the accounts, as Apache POI shows their cells.
@OrderServiceTest
class SpreadsheetsIT {

    private final JdbcClient jdbc;
    private final InMemoryPaymentProvider provider;
    @AutoClose private final Shop shop;

    SpreadsheetsIT(JdbcClient jdbc, InMemoryPaymentProvider provider, @LocalServerPort int port) {
        this.jdbc = jdbc;
        this.provider = provider;
        this.shop = new Shop(port);
    }

    @Test
    void orders_keep_their_zeros_and_belong_to_the_month_of_the_shops_clock() throws IOException {
        var january = shop.paymentRequested();
        var february = shop.paymentRequested();
        move("customer_order set placed_at", "id", january, "2001-01-31T14:59:59.9Z");
        move("customer_order set placed_at", "id", february, "2001-01-31T15:00:00Z");
        var address =
                """
                {"type":"DELIVERY","address":{"recipient":"김서연","phone":"01012345678",
                 "postalCode":"04524","line1":"=세종대로 <110>","town":"서울","country":"KR"}}
                """;
        jdbc.sql("update customer_order set fulfilment = :address::jsonb where id = :id")
                .param("address", address)
                .param("id", january.value())
                .update();

        var rows = sheet("/api/orders?scope=all&from=2001-01-01&until=2001-01-31", "Orders");

        assertThat(rows).hasSize(2);
        assertThat(rows.getLast())
                .contains(
                        january.toString(),
                        "2001-01-31 23:59:59",
                        "79,000",
                        "김서연",
                        "01012345678",
                        "04524",
                        "=세종대로 <110>",
                        "서울");
    }

    @Test
    void the_packing_list_names_wines_in_the_readers_language_and_is_searched_in_both()
            throws IOException {
        var order = shop.placed();
        var lines =
                List.of(
                        new PricedLine(
                                Shop.ALMAVIVA,
                                LocalizedText.of("Gaja Barbaresco 2019", "가야 바르바레스코 2019"),
                                30_000,
                                2),
                        new PricedLine(Shop.BAROLO, LocalizedText.of("Barolo"), 20_000, 1));
        shop.saga.send(Saga.completed(order, lines, 0, 0, Shop.WINDOW));
        shop.customer.awaitStatus(order, "NOTPAYED");
        var path = "/api/orders?scope=all&q=" + URLEncoder.encode("바르바레스코", StandardCharsets.UTF_8);

        var korean =
                shop.admin.with("Accept", XlsxWriter.TYPE).with("Accept-Language", "ko").get(path);

        assertThat(sheet(korean, "주문").getLast()).contains("2 × 가야 바르바레스코 2019; 1 × Barolo");
        assertThat(sheet(path, "Orders").getLast())
                .contains("2 × Gaja Barbaresco 2019; 1 × Barolo");
    }

    @Test
    void the_packing_list_has_a_mixed_case_as_one_item_with_its_wines() throws IOException {
        var order = shop.placed();
        var lines =
                List.of(
                        new PricedLine(Shop.ALMAVIVA, LocalizedText.of("Almaviva"), 30_000, 2),
                        new PricedLine(Shop.BAROLO, LocalizedText.of("Cannubi"), 20_000, 1));
        var parts =
                List.of(new PriceTerms.Part(Shop.ALMAVIVA, 1), new PriceTerms.Part(Shop.BAROLO, 1));
        var duo =
                new PriceTerms.MixedCase(
                        UUID.randomUUID(), LocalizedText.of("Duo"), 45_000, 1, parts);
        shop.saga.send(
                Saga.completed(
                        order,
                        lines,
                        5_000,
                        0,
                        Shop.WINDOW,
                        new PriceTerms(List.of(), List.of(), List.of(duo))));
        shop.customer.awaitStatus(order, "NOTPAYED");

        assertThat(sheet("/api/orders?scope=all&q=Cannubi", "Orders").getLast())
                .contains("1 × Duo (1 × Almaviva; 1 × Cannubi); 1 × Almaviva");
    }

    @Test
    void the_properties_of_a_workbook_name_the_shop() throws IOException {
        var orders = "/api/orders?scope=all&q=nothing";
        var statement = "/api/payments/statement?from=2020-01-01&until=2020-01-01";

        for (var path : List.of(orders, statement)) {
            var file = get(path).expect(200).response().body();
            try (var workbook = new XSSFWorkbook(new ByteArrayInputStream(file))) {
                var properties = workbook.getProperties();
                assertThat(properties.getExtendedProperties().getApplication())
                        .isEqualTo("Léon & Fils");
                assertThat(properties.getCoreProperties().getCreator()).isEqualTo("Léon & Fils");
            }
        }
    }

    @Test
    void the_sums_of_a_statement_are_those_of_the_provider() throws IOException {
        var lowered = shop.delivered();
        var cancelled = shop.paid();
        shop.refund(lowered, 5_000);
        shop.customer.post(cancelled, "cancellation");
        for (var order : List.of(lowered, cancelled)) {
            shop.awaitRefunds(order, "REFUNDED");
            move("payment set captured_at", "order_id", order, "2002-01-31T14:00:00Z");
            move("returned_money set at", "order_id", order, "2002-01-31T16:00:00Z");
        }
        long returned =
                provider.booksOf(lowered).returned() + provider.booksOf(cancelled).returned();

        var january = sheet("/api/payments/statement?from=2002-01-01&until=2002-01-31", "Sums");
        var february = sheet("/api/payments/statement?from=2002-02-01&until=2002-02-28", "Sums");
        var both =
                sheet(
                        "/api/payments/statement?from=2002-01-01&until=2002-02-28",
                        "Payments and refunds");

        assertThat(january).contains(sum("Payment", 158_000), sum("Refund", 0));
        assertThat(february).contains(sum("Total", -returned));
        assertThat(both)
                .extracting(row -> row.get(1))
                .containsExactly("Kind", "Payment", "Payment", "Refund", "Refund");
    }

    @Test
    void a_month_that_is_over_stays_as_it_was_when_a_refund_fails_later() throws IOException {
        var order = shop.delivered();
        var refund = shop.refund(order, 5_000).text("id");
        shop.awaitRefunds(order, "REFUNDED");
        move("returned_money set at", "order_id", order, "2003-01-15T00:00:00Z");

        provider.endRefunds(order, new RefundFailed("expired_or_canceled_card"));
        shop.report(order);
        shop.awaitRefunds(order, "FAILED");
        shop.admin
                .post(
                        "/api/payments/refunds/" + refund + "/settlement",
                        "{\"settlement\":\"in cash\"}")
                .expect(200);
        jdbc.sql(
                        "update returned_money set at = '2003-02-15Z' where order_id = :id and at > '2003-02-01Z'")
                .param("id", order.value())
                .update();

        assertThat(sheet("/api/payments/statement?from=2003-01-01&until=2003-01-31", "Sums"))
                .contains(sum("Refund", -5_000));
        assertThat(sheet("/api/payments/statement?from=2003-02-01&until=2003-02-28", "Sums"))
                .contains(
                        sum("Refund", 5_000), sum("Refund paid by staff", -5_000), sum("Total", 0));
    }

    @Test
    void a_chargeback_counts_when_it_is_decided_and_without_what_was_refunded(
            @Autowired OrderChangeService orderChanges) throws IOException {
        var order = shop.delivered();
        shop.refund(order, 9_000);
        shop.awaitRefunds(order, "REFUNDED");
        var dispute =
                new Dispute(
                        "dp_1",
                        DisputeStatus.OPEN,
                        79_000,
                        "unknown",
                        null,
                        Instant.parse("2004-01-15T00:00:00Z"));
        orderChanges.change(
                order,
                it -> {
                    it.disputes().update(List.of(dispute));
                    return it.disputes().decide(DisputeStatus.LOST, "Kim");
                });
        jdbc.sql("delete from dispute where order_id = :id").param("id", order.value()).update();
        var today = LocalDate.now(TestClock.RUNNING);

        var rows =
                sheet(
                        "/api/payments/statement?from=%s&until=%s"
                                .formatted(today.minusDays(1), today.plusDays(1)),
                        "Payments and refunds");

        assertThat(rows)
                .filteredOn(row -> row.contains(order.toString()))
                .extracting(row -> row.get(1) + " " + row.get(6))
                .containsExactlyInAnyOrder("Payment 79,000", "Refund -9,000", "Chargeback -70,000");
    }

    @Test
    void a_workbook_of_orders_has_a_row_for_each_line_in_the_readers_words(
            @Autowired InMemoryUserClient users) throws IOException {
        users.add(shop.customer.id(), "김서연", true);
        var order = shop.pay(shop.accept(shop.placed(), Shop.DISCOUNT, 3_000));
        move("customer_order set vat_percent = 10, placed_at", "id", order, "2005-01-10T03:00:00Z");
        var path = "/api/orders?scope=all&q=" + order;

        var korean =
                shop.admin.with("Accept", XlsxWriter.TYPE).with("Accept-Language", "ko").get(path);
        var ofCellar = shop.newStaff("CELLAR").with("Accept", XlsxWriter.TYPE).get(path);

        var start = order.number() + "|2005-01-10 12:00:00|상품 준비 중|김서연|";
        assertThat(sheet(korean, "품목별 내역"))
                .map(row -> String.join("|", row))
                .containsExactly(
                        "주문번호|주문 일시|상태|구매자|SKU|와인|수량|병 수|단가|할인|공급가액|부가세|합계 금액|부가세율(%)|전체 주문 ID",
                        start + "007-ALM|Almaviva|2|2|30,000|750|53,864|5,386|59,250|10|" + order,
                        start + "|Barolo|1|1|20,000|250|17,954|1,796|19,750|10|" + order,
                        start + "|배송비|||||2,727|273|3,000|10|" + order);
        assertThat(sheet(korean, "주문").getLast()).containsSequence("74,545", "7,455", "82,000");
        assertThat(sheet(ofCellar, "Orders").getLast())
                .startsWith(order.number(), "2005-01-10 12:00:00", "Paid, in the shop", "", "");
    }

    @Test
    void the_report_of_sales_has_the_total_of_the_statement_in_each_month(
            @Autowired InMemoryUserClient users) throws IOException {
        users.add(shop.customer.id(), "Kim", true);
        var adjustedUnpaid = shop.accept(shop.placed(), Shop.DISCOUNT, 3_000);
        shop.customer
                .post(adjustedUnpaid, "cancellation", Shop.linesOf(new OrderLine(Shop.BAROLO, 1)))
                .expect(202);
        shop.deliver(shop.pay(adjustedUnpaid));
        shop.admin
                .post(
                        adjustedUnpaid,
                        "refunds",
                        Shop.refundOf(Shop.ALMAVIVA, 1, "\"restock\":false"))
                .expect(201);
        var ended = shop.paid();
        var everything =
                Shop.linesOf(new OrderLine(Shop.ALMAVIVA, 2), new OrderLine(Shop.BAROLO, 1));
        shop.admin
                .post(
                        ended,
                        "refunds",
                        everything.replaceFirst("\\{", "{\"reason\":\"broken\",\"restock\":false,"))
                .expect(201);
        try (var unknown = new Shop(shop.customer.port())) {
            var ofFormerCustomer = unknown.paid();
            shop.awaitRefunds(adjustedUnpaid, "REFUNDED");
            shop.awaitRefunds(ended, "REFUNDED");
            for (var order : List.of(adjustedUnpaid, ended, ofFormerCustomer)) {
                move(
                        "customer_order set vat_percent = 10, placed_at",
                        "id",
                        order,
                        "2006-01-31T13:00:00Z");
                // The audits of other tests would find an old adjustment that is still due.
                move(
                        "order_adjustment set due_at = null, requested_at",
                        "order_id",
                        order,
                        "2006-01-31T13:30:00Z");
                move("payment set captured_at", "order_id", order, "2006-01-31T14:00:00Z");
                move("returned_money set at", "order_id", order, "2006-01-31T16:00:00Z");
            }
        }
        var january = "from=2006-01-01&until=2006-01-31";
        var february = "from=2006-02-01&until=2006-02-28";

        var both = report("from=2006-01-01&until=2006-02-28");

        assertThat(report(january).number("/total/bottles")).isEqualTo(8);
        assertThat(report(february).number("/total/gross")).isEqualTo(-29_625 - Shop.TOTAL);
        assertThat(rows(both, "wines", "name"))
                .containsExactly("Almaviva 3 88875", "Barolo 1 19750");
        assertThat(both.text("/wines/0/sku")).isEqualTo("007-ALM");
        assertThat(both.number("/wines/0/figures/discounts")).isEqualTo(1_125);
        assertThat(both.number("/delivery/gross")).isEqualTo(3_000);
        assertThat(rows(both, "customers", "name")).containsExactly(" 3 79000", "Kim 1 32625");
        assertThat(both.number("/days/30/figures/gross")).isEqualTo(62_250 + 2 * Shop.TOTAL);
        for (var month : List.of(january, february)) {
            var statement = sheet("/api/payments/statement?" + month, "Sums").getLast();
            assertThat(sheet("/api/reports/sales?" + month, "Total").getLast())
                    .endsWith(statement.get(1), statement.get(2), statement.get(3));
        }
        assertThat(sheet("/api/reports/sales?" + january, "By customer"))
                .map(List::getFirst)
                .containsExactly("Buyer", "Kim", "Former customer");
    }

    @Test
    void six_bottles_that_are_refunded_one_by_one_leave_nothing_in_any_file() throws IOException {
        var order = shop.placed();
        var six = new PricedLine(Shop.ALMAVIVA, LocalizedText.of("Almaviva"), 39_000, 6);
        shop.saga.send(Saga.completed(order, List.of(six), 0, 0, Shop.WINDOW));
        shop.customer.awaitStatus(order, "NOTPAYED");
        shop.deliver(shop.pay(order));
        for (int refunds = 1; refunds <= 6; refunds++) {
            shop.admin
                    .post(order, "refunds", Shop.refundOf(Shop.ALMAVIVA, 1, "\"restock\":false"))
                    .expect(201);
            shop.awaitRefunds(
                    order, Collections.nCopies(refunds, "REFUNDED").toArray(String[]::new));
        }
        jdbc.sql("update order_adjustment set due_at = null where order_id = ?")
                .param(order.value())
                .update();
        move("customer_order set vat_percent = 10, placed_at", "id", order, "2008-01-10T03:00:00Z");
        move("payment set captured_at", "order_id", order, "2008-01-10T03:00:00Z");
        move("returned_money set at", "order_id", order, "2008-01-11T03:00:00Z");
        var month = "from=2008-01-01&until=2008-01-31";

        assertThat(sheet("/api/reports/sales?" + month, "Total").getLast()).endsWith("0", "0", "0");
        assertThat(sheet("/api/payments/statement?" + month, "Sums")).contains(sum("Total", 0));
        assertThat(sheet("/api/payments/statement?" + month, "Lines"))
                .map(row -> row.get(7))
                .containsExactly("Bottles", "6", "-1", "-1", "-1", "-1", "-1", "-1");
        assertThat(sheet("/api/orders?scope=all&" + month, "Orders").getLast())
                .containsSequence("0", "0", "0", "10");
    }

    @Test
    void the_statement_names_the_country_to_which_an_order_goes() throws IOException {
        var toSeoul =
                """
                ,"fulfilment":{"type":"DELIVERY","address":{"recipient":"Kim","phone":"01012345678",
                 "postalCode":"04524","line1":"110 Sejong-daero","country":"KR"}}
                """;
        var order = shop.pay(shop.accept(shop.order(toSeoul).expect(202).orderId(), 0, 3_000));
        move("payment set captured_at", "order_id", order, "2009-01-10T03:00:00Z");

        for (var name : List.of("Payments and refunds", "Lines")) {
            var rows = sheet("/api/payments/statement?from=2009-01-01&until=2009-01-31", name);
            assertThat(rows)
                    .map(row -> row.get(rows.getFirst().indexOf("Country")))
                    .containsOnly("Country", "KR");
        }
    }

    @Test
    void a_report_has_each_change_once_while_an_older_transaction_is_open(
            @Autowired DataSource database) throws SQLException {
        var open = shop.paid();
        var later = shop.paid();
        var month = "from=2012-01-01&until=2012-01-31";
        try (var connection = database.getConnection();
                var update = connection.createStatement()) {
            connection.setAutoCommit(false);
            update.execute(
                    "update payment set captured_at = '2012-01-10Z' where order_id = '%s'"
                            .formatted(open));
            move("payment set captured_at", "order_id", later, "2012-01-11T03:00:00Z");

            assertThat(report(month).number("/total/gross")).isEqualTo(Shop.TOTAL);
            connection.commit();
        }

        assertThat(report(month).number("/total/gross")).isEqualTo(2 * Shop.TOTAL);
    }

    @Test
    void a_release_has_earned_what_its_own_orders_have_paid_at_any_time() {
        var ofRelease = shop.paid();
        var fromShelf = shop.paid();
        var release = UUID.randomUUID();
        move("payment set captured_at", "order_id", ofRelease, "2007-01-10T03:00:00Z");
        move("payment set captured_at", "order_id", fromShelf, "2007-01-10T03:00:00Z");
        jdbc.sql(
                        """
                        with release as (
                            insert into sale (id, offer_id, name, product_id, quantity, per_customer, has_waitlist,
                                              starts_at, opens_at, ends_at, status, requests, created_at)
                            values (?, ?, 'Spring', gen_random_uuid(), 3, 3, false,
                                    '2007-01-10Z', '2007-01-10Z', '2007-01-11Z', 'CLOSED', 1, now())
                            returning id)
                        update customer_order set sale_id = (select id from release) where id = ?
                        """)
                .params(release, release, ofRelease.value())
                .update();
        try {
            var earned = report("saleId=" + release);
            var month = report("from=2007-01-01&until=2007-01-31");

            assertThat(earned.text("/sale/name") + " " + earned.text("from"))
                    .isEqualTo("Spring 2007-01-10");
            assertThat(earned.number("/total/gross")).isEqualTo(Shop.TOTAL);
            assertThat(rows(month, "sales", "sale/name")).containsExactly("Spring 3 79000");
            assertThat(month.number("/outsideSales/gross")).isEqualTo(Shop.TOTAL);
        } finally {
            // The audits of other tests would find a release without admissions.
            jdbc.sql("update customer_order set sale_id = null where sale_id = ?")
                    .param(release)
                    .update();
            jdbc.sql("delete from sale where id = ?").param(release).update();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/api/orders?scope=all&month=2001-01, month",
        "/api/orders?scope=all&from=2001-02-01&until=2001-01-31, until",
        "/api/orders?scope=all&from=2001-02-30, from",
        "/api/payments/statement?from=2001-01-01&until=2001-01-31&to=2001-02-01, to",
        "/api/payments/statement?from=2001-01-01&until=2002-01-01, until",
        "/api/reports/sales?from=2001-01-01&until=2002-01-01, until",
        "/api/reports/sales?from=2001-01-01, until",
        "/api/reports/sales, from",
        "/api/reports/sales?saleId=00000000-0000-0000-0000-000000000000, saleId"
    })
    void a_period_that_is_not_understood_is_rejected(String path, String parameter) {
        assertThat(get(path).expect(400).invalidField()).isEqualTo(parameter);
    }

    private TestResponse report(String query) {
        return shop.admin.get("/api/reports/sales?" + query).expect(200);
    }

    /// Returns the name, the bottles and the gross amount of each row of a list.
    private static List<String> rows(TestResponse report, String list, String name) {
        return report.at(list)
                .valueStream()
                .map(it ->
                        "%s %s %s"
                                .formatted(
                                        it.at("/" + name).asString(""),
                                        it.at("/figures/bottles"),
                                        it.at("/figures/gross")))
                .toList();
    }

    /// Returns a row of the statement's sums for orders without VAT.
    private static List<String> sum(String kind, long amount) {
        var shown = String.format(Locale.US, "%,d", amount);
        return List.of(kind, shown, "0", shown, "KRW");
    }

    private void move(String column, String key, OrderId order, String to) {
        jdbc.sql("update %s = :to::timestamptz where %s = :id".formatted(column, key))
                .param("to", to)
                .param("id", order.value())
                .update();
        // The reports follow the change feed, which expects no update of `returned_money`.
        jdbc.sql("update customer_order set version = version where id = ?")
                .param(order.value())
                .update();
    }

    private TestResponse get(String path) {
        return shop.admin.with("Accept", XlsxWriter.TYPE).get(path);
    }

    private List<List<String>> sheet(String path, String name) throws IOException {
        return sheet(get(path), name);
    }

    private static List<List<String>> sheet(TestResponse response, String name) throws IOException {
        var file = response.expect(200).response().body();
        var formatter = new DataFormatter(Locale.US);
        List<List<String>> rows = new ArrayList<>();
        try (var workbook = new XSSFWorkbook(new ByteArrayInputStream(file))) {
            for (var row : workbook.getSheet(name)) {
                List<String> cells = new ArrayList<>();
                for (int column = 0; column < row.getLastCellNum(); column++) {
                    cells.add(formatter.formatCellValue(row.getCell(column)));
                }
                rows.add(cells);
            }
        }
        return rows;
    }
}
