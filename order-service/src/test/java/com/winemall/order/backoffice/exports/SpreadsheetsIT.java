package com.winemall.order.backoffice.exports;

import static com.winemall.starter.jdbc.SqlTable.column;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.OrderId;
import com.winemall.order.Answer;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.payments.RememberingProvider;
import com.winemall.spreadsheets.XlsxWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.poi.ss.usermodel.DataFormatter;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The files for the accounts, as Apache POI shows their cells.
@OrderServiceTest
class SpreadsheetsIT {

    private final JdbcClient jdbc;
    private final RememberingProvider provider;
    @AutoClose private final Shop shop;

    SpreadsheetsIT(JdbcClient jdbc, RememberingProvider provider, @LocalServerPort int port) {
        this.jdbc = jdbc;
        this.provider = provider;
        this.shop = new Shop(port);
    }

    @Test
    void orders_keep_their_zeros_and_belong_to_the_month_of_the_shops_clock() throws IOException {
        var january = shop.accepted();
        var february = shop.accepted();
        move("customer_order set placed_at", "id", january, "2001-01-31T14:59:59.9Z");
        move("customer_order set placed_at", "id", february, "2001-01-31T15:00:00Z");
        var address =
                """
                {"type":"DELIVERY","address":{"recipient":"김서연","phone":"01012345678",
                 "postalCode":"04524","line1":"=세종대로 <110>","country":"KR"}}
                """;
        jdbc.sql("update customer_order set fulfilment = :address::jsonb where id = :id")
                .param("address", address)
                .param("id", january.value())
                .update();

        var rows = sheet("/api/orders?scope=all&from=2001-01-01&until=2001-01-31", "orders");

        assertThat(rows).hasSize(2);
        assertThat(rows.getLast())
                .contains(
                        january.toString(),
                        "2001-01-31 23:59:59",
                        "79,000",
                        "김서연",
                        "01012345678",
                        "04524",
                        "=세종대로 <110>");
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

        var january = sheet("/api/payments/statement?from=2002-01-01&until=2002-01-31", "sums");
        var february = sheet("/api/payments/statement?from=2002-02-01&until=2002-02-28", "sums");
        var both = sheet("/api/payments/statement?from=2002-01-01&until=2002-02-28", "movements");

        assertThat(january)
                .contains(List.of("PAYMENT", "158,000", "KRW"), List.of("REFUND", "0", "KRW"));
        assertThat(february)
                .contains(List.of("TOTAL", String.format(Locale.US, "%,d", -returned), "KRW"));
        assertThat(both)
                .extracting(row -> row.get(1))
                .containsExactly("kind", "PAYMENT", "PAYMENT", "REFUND", "REFUND");
    }

    @Test
    void a_month_that_is_over_stays_as_it_was_when_a_refund_comes_back() throws IOException {
        var order = shop.delivered();
        shop.refund(order, 5_000);
        shop.awaitRefunds(order, "REFUNDED");
        move("returned_money set at", "order_id", order, "2003-01-15T00:00:00Z");

        jdbc.sql(
                        """
                        update refund
                        set state = 'SETTLED', settlement = 'in cash', since = '2003-02-15Z'
                        where order_id = :id
                        """)
                .param("id", order.value())
                .update();

        assertThat(sheet("/api/payments/statement?from=2003-01-01&until=2003-01-31", "sums"))
                .contains(List.of("REFUND", "-5,000", "KRW"));
        assertThat(sheet("/api/payments/statement?from=2003-02-01&until=2003-02-28", "sums"))
                .contains(
                        List.of("REFUND", "5,000", "KRW"),
                        List.of("REFUND_BY_STAFF", "-5,000", "KRW"),
                        List.of("TOTAL", "0", "KRW"));
    }

    @Test
    void a_chargeback_counts_when_it_is_decided_and_without_what_was_refunded() throws IOException {
        var order = shop.delivered();
        shop.refund(order, 9_000);
        shop.awaitRefunds(order, "REFUNDED");
        jdbc.sql(
                        """
                        insert into dispute (order_id, id, status, amount, reason, opened_at, decided_by)
                        values (:id, 'dp_1', 'LOST', 79000, 'unknown', '2004-01-15Z', 'Kim')
                        """)
                .param("id", order.value())
                .update();
        jdbc.sql("delete from dispute where order_id = :id").param("id", order.value()).update();
        var today = LocalDate.now(ZoneOffset.UTC);

        var rows =
                sheet(
                        "/api/payments/statement?from=%s&until=%s"
                                .formatted(today.minusDays(1), today.plusDays(1)),
                        "movements");

        assertThat(rows)
                .filteredOn(row -> row.contains(order.toString()))
                .extracting(row -> row.get(1) + " " + row.get(2))
                .containsExactlyInAnyOrder("PAYMENT 79,000", "REFUND -9,000", "CHARGEBACK -70,000");
    }

    @ParameterizedTest
    @CsvSource({
        "/api/orders?scope=all&month=2001-01, month",
        "/api/orders?scope=all&from=2001-02-01&until=2001-01-31, until",
        "/api/orders?scope=all&from=2001-02-30, from",
        "/api/payments/statement?from=2001-01-01&until=2001-01-31&to=2001-02-01, to",
        "/api/payments/statement?from=2001-01-01&until=2002-01-01, until"
    })
    void a_period_that_is_not_understood_is_refused(String path, String parameter) {
        assertThat(get(path).expect(400).invalidField()).isEqualTo(parameter);
    }

    private void move(String column, String key, OrderId order, String to) {
        jdbc.sql("update %s = :to::timestamptz where %s = :id".formatted(column, key))
                .param("to", to)
                .param("id", order.value())
                .update();
    }

    private Answer get(String path) {
        return shop.admin.with("Accept", XlsxWriter.TYPE).get(path);
    }

    private List<List<String>> sheet(String path, String name) throws IOException {
        var file = get(path).expect(200).response().body();
        var shown = new DataFormatter(Locale.US);
        List<List<String>> rows = new ArrayList<>();
        try (var workbook = new XSSFWorkbook(new ByteArrayInputStream(file))) {
            for (var row : workbook.getSheet(name)) {
                List<String> cells = new ArrayList<>();
                row.forEach(cell -> cells.add(shown.formatCellValue(cell)));
                rows.add(cells);
            }
        }
        return rows;
    }
}
