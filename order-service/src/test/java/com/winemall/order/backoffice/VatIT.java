package com.winemall.order.backoffice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Saga;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.order.backoffice.statement.Booking;
import com.winemall.order.backoffice.statement.MoneyMovementRepository;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.spreadsheets.export.XlsxWriter;
import com.winemall.starter.settings.SettingsReadModel;
import com.winemall.test.TestClock;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;
import org.apache.poi.ss.usermodel.DataFormatter;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Each test sends its orders to countries that no other test uses, because a report has all orders
/// of its days.
@OrderServiceTest
class VatIT {

    private static final String OWN_RATE = ",\"vat\":{\"kind\":\"OWN_RATE\",\"percent\":25}";
    private static final String EXPORT = ",\"vat\":{\"kind\":\"EXPORT\"}";
    private static final String ZONES =
            """
            {"name":"Home","countries":["KR"],"postalCodes":[],"prices":[{"cost":3000}]},
            {"name":"Europe","countries":["AT","BE","DK"],"postalCodes":[],"prices":[{"cost":3000}]%s},
            {"name":"World","countries":[],"postalCodes":[],"prices":[{"cost":3000}]%s}
            """
                    .formatted(OWN_RATE, EXPORT);

    private final SettingsReadModel settings;
    private final MoneyMovementRepository movements;
    private final OrderChangeService orderChanges;
    private final JdbcClient jdbc;
    @AutoClose private final Shop shop;

    VatIT(
            SettingsReadModel settings,
            MoneyMovementRepository movements,
            OrderChangeService orderChanges,
            JdbcClient jdbc,
            @LocalServerPort int port) {
        this.settings = settings;
        this.movements = movements;
        this.orderChanges = orderChanges;
        this.jdbc = jdbc;
        this.shop = new Shop(port);
    }

    @BeforeEach
    void save_the_zones() {
        save(ZONES).expect(200);
    }

    /// Other tests rely on the values of the properties.
    @AfterEach
    void reset_all_changes() {
        jdbc.sql("delete from settings_change").update();
        settings.store("{\"version\":%d}".formatted(settings.get().version() + 1));
        settings.refresh();
    }

    @Test
    void a_zone_that_is_saved_without_vat_or_with_the_shops_rate_has_no_vat_of_its_own() {
        var saved = save(ZONES.replace(OWN_RATE, "").replace("EXPORT", "SHOP_RATE")).expect(200);

        assertThat(saved.has("/settings/delivery/zones/1/vat")).isFalse();
        assertThat(saved.has("/settings/delivery/zones/2/vat")).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ,"percent":25 | ''                   | value.zones[1].vat.percent
                    :25           | :101                 | value.zones[1].vat.percent
                    :25           | :5.555               | value.zones[1].vat.percent
                    "EXPORT"      | "EXPORT","percent":5 | value.zones[2].vat.percent
                    ["KR"]        | ["JP"]               | value.zones[2].vat
                    "EXPORT"      | "EXPORT","changes":[{"from":"2027-01-01","percent":5}] | value.zones[2].vat.changes
                    :25           | :25,"changes":[{"from":"0027-01-01","percent":5}]      | value.zones[1].vat.changes
                    :25           | :25,"changes":[{"from":"2027-01-01","percent":101}]    | value.zones[1].vat.changes[0].percent
                    :25           | :25,"changes":[{"from":"2027-01-01","percent":5},{"from":"2027-01-01","percent":6}] | value.zones[1].vat.changes
                    """)
    void an_invalid_rate_and_an_export_to_the_own_country_are_rejected(
            String right, String invalid, String field) {
        assertThat(save(ZONES.replace(right, invalid)).expect(400).invalidField()).isEqualTo(field);
    }

    @Test
    void the_day_of_the_payment_decides_the_rate_of_an_order_and_of_its_refunds()
            throws IOException {
        var today = LocalDate.ofInstant(TestClock.now(), settings.get().zone());
        save(finland(today.plusDays(2))).expect(200);
        var paidBefore = shop.pay(shop.accept(placedFor("FI", "00100"), 0, 3_000));
        var paidAfter = shop.accept(placedFor("FI", "00100"), 0, 3_000);

        save(finland(today)).expect(200);
        shop.pay(paidAfter);
        for (var order : List.of(paidBefore, paidAfter)) {
            shop.refund(order, 3_000);
            shop.awaitRefunds(order, "REFUNDED");
        }

        assertThat(bookingsOf(paidBefore)).map(Booking::vat).containsExactly(13_252L, -479L);
        assertThat(bookingsOf(paidAfter)).map(Booking::vat).containsExactly(14_405L, -521L);
        assertThat(sheet("/api/reports/vat", "By country and rate", 0, 1, 4, 5))
                .contains("FI|19|12,773|80,000", "FI|21|13,884|80,000");
    }

    @Test
    void a_shop_rate_without_start_dates_neither_removes_nor_is_overridden_by_the_saved_ones() {
        var changes =
                "\"changes\":[{\"from\":\"2031-01-01\",\"percent\":22},{\"from\":\"2030-01-01\",\"percent\":21}]";
        var region =
                "{\"country\":\"KR\",\"zone\":\"Asia/Seoul\",\"currency\":\"KRW\",\"withdrawalDays\":7,\"vatPercent\":20}";
        save("vat", "{\"percent\":19,%s}".formatted(changes)).expect(200);

        var kept = save("vat", "{\"percent\":19}").expect(200);

        assertThat(kept.text("/settings/vat/changes/0/from")).isEqualTo("2030-01-01");
        assertThat(save("vat", "{\"percent\":20}").invalidField()).isEqualTo("value.percent");
        assertThat(save("region", region).invalidField()).isEqualTo("value.vatPercent");
    }

    @Test
    void a_worldwide_export_zone_makes_no_export_of_rome_or_monaco() {
        storeSettings(
                """
                "region":{"country":"FR"},"vat":{"percent":20},"delivery":{"zones":[
                 {"name":"Home","countries":["FR"],"postalCodes":[],"prices":[{"cost":3000}],"vat":null},
                 {"name":"World","countries":[],"postalCodes":[],"prices":[{"cost":3000}],"vat":{"kind":"EXPORT","changes":[]}}]}
                """);

        for (var order : List.of(placedFor("IT", "00184"), placedFor("MC", "98000"))) {
            var conditions = shop.get(shop.accept(order, 0, 3_000));
            assertThat(conditions.number("/conditions/vatPercent")).isEqualTo(20);
            assertThat(conditions.has("/conditions/export")).isFalse();
        }
        assertThat(isQuotedAsExport("IT", "00184")).isFalse();
        assertThat(isQuotedAsExport("ES", "35001")).isTrue();
    }

    @Test
    void a_french_shop_cannot_issue_invoices_without_its_siren() {
        storeSettings(
                """
                "region":{"country":"FR"},"invoices":{"enabled":true},
                "merchant":{"name":"Cave","address":"Beaune","phone":"03","email":"a@cave.test","businessNumber":"RCS Dijon"}
                """);
        assertThat(shop.admin.get("/api/opening").text("invoicing")).isEqualTo("SIREN_MISSING");

        var rejected = save("invoices", "{\"enabled\":true,\"vatNumber\":\"DE136695976\"}");
        save("invoices", "{\"enabled\":false,\"vatNumber\":\"DE136695976\"}").expect(200);

        assertThat(rejected.invalidField()).isEqualTo("value.vatNumber");
        assertThat(shop.admin.get("/api/opening").text("invoicing")).isEqualTo("OFF");
    }

    @Test
    void the_audit_finds_a_paid_export_inside_the_vat_area_until_staff_rebook_it() {
        var order = shop.pay(shop.accept(placedFor("KR", "04524"), 0, 3_000));
        jdbc.sql(
                        "update customer_order set is_export = true, vat_zone = 'World', vat_percent = 0 where id = ?")
                .param(order.value())
                .update();
        assertThat(shop.brokenChecks())
                .anyMatch(it ->
                        it.contains("EXPORT_LEAVES_VAT_AREA") && it.contains(order.toString()));

        shop.admin
                .put("/api/orders/" + order + "/address", "{%s}".formatted(in("KR", "04524")))
                .expect(200);

        assertThat(bookingsOf(order)).map(Booking::isExport).containsExactly(true, true, false);
        assertThat(shop.brokenChecks()).noneMatch(it -> it.contains(order.toString()));
    }

    @Test
    void a_new_destination_and_an_erased_address_only_add_to_the_bookings() throws IOException {
        var order = shop.pay(shop.accept(placedFor("AT"), 0, 3_000));
        shop.refund(order, 3_000);
        shop.awaitRefunds(order, "REFUNDED");
        var before = bookingsOf(order);
        assertThat(before).allMatch(Booking::hasZoneVat);

        shop.admin
                .put("/api/orders/" + order + "/address", "{%s}".formatted(in("CH", "1010")))
                .expect(200);
        assertThat(shop.get(order).text("/conditions/export")).isEqualTo("true");
        var moved = bookingsOf(order);
        orderChanges.changeAll(
                Set.of(order), it -> it.all().forEach(LockedOrder::erasePersonalData));

        assertThat(bookingsOf(order)).isEqualTo(moved).startsWith(before.toArray(Booking[]::new));
        assertThat(sheet("/api/payments/statement", "Payments and refunds", 1, 5, 6, 9, 12, 13))
                .filteredOn(it -> it.contains(order.toString()))
                .map(it -> it.replace(order + "|", ""))
                .containsExactly(
                        "Payment|16,600|83,000|AT|",
                        "Refund|-600|-3,000|AT|",
                        "Reversal for a new destination|-16,000|-80,000|AT|",
                        "Rebooking for a new destination|0|80,000|CH|Export");
        assertThat(sheet("/api/reports/vat", "By country and rate", 0, 1, 2, 3, 4, 5))
                .contains("CH|0|Export|80,000|0|80,000")
                .noneMatch(it -> it.startsWith("AT"));
        // A refund of another test's order may be booked between the two reports.
        await().untilAsserted(() -> {
            var sales = report("sales");
            var vat = report("vat");
            assertThat(sales.number("/total/vat")).isEqualTo(vat.number("/total/vat"));
            assertThat(sales.number("/total/paid") - sales.number("/total/returned"))
                    .isEqualTo(vat.number("/total/gross"));
        });
        assertThat(shop.brokenChecks()).noneMatch(it -> it.contains(order.toString()));
    }

    @Test
    void a_parcel_abroad_at_the_shops_rate_is_reported_for_the_shops_country() throws IOException {
        save(ZONES.replace("EXPORT", "SHOP_RATE")).expect(200);
        var order = shop.pay(shop.accept(placedFor("LU"), 0, 3_000));
        save(ZONES).expect(200);

        assertThat(bookingsOf(order)).map(Booking::country).containsExactly("LU");
        assertThat(sheet("/api/reports/vat", "By country and rate", 0))
                .contains("KR")
                .doesNotContain("LU");
    }

    @Test
    void a_refund_from_an_instance_whose_clock_is_behind_does_not_overtake_an_earlier_one() {
        var order = shop.delivered();
        shop.refund(order, 1_000);
        shop.awaitRefunds(order, "REFUNDED");
        shop.refund(order, 2_000);
        shop.awaitRefunds(order, "REFUNDED", "REFUNDED");

        jdbc.sql(
                        "update returned_money set at = at - interval '1 minute' where order_id = ? and amount = 2000")
                .param(order.value())
                .update();

        assertThat(bookingsOf(order))
                .map(Booking::amount)
                .containsExactly(Shop.TOTAL, -1_000L, -2_000L);
    }

    @Test
    void the_litres_are_those_that_have_left_and_later_refunds_stand_beside_them()
            throws IOException {
        var order = paidWithTwoCasesOfThreeMagnums("BE");
        shop.admin
                .post(order, "refunds", Shop.refundOf(Shop.BAROLO, 1, "\"restock\":false"))
                .expect(201);
        shop.admin.post(order, "packing").expect(200);
        shop.deliver(order);
        shop.admin
                .post(order, "refunds", Shop.refundOf(Shop.ALMAVIVA, 1, "\"restock\":false"))
                .expect(201);
        shop.deliver(paidWithTwoCasesOfThreeMagnums("DK"));
        var neverLeft = paidWithTwoCasesOfThreeMagnums("DK");
        shop.admin.post(neverLeft, "shipment", Shop.PARCEL).expect(200);
        shop.admin.delete("/api/orders/" + neverLeft + "/shipment").expect(200);
        // The audits of other tests would find an adjustment that is still due.
        jdbc.sql("update order_adjustment set due_at = null where order_id = ?")
                .param(order.value())
                .update();

        assertThat(sheet("/api/reports/vat", "Litres by country", 0, 1, 2, 3, 4, 5))
                .contains("BE|7|9.000|3|4.500|1", "DK|8|9.000|0|0.000|2");
        assertThat(sheet("/api/reports/vat", "Litres by wine", 0, 1, 2, 3, 4))
                .contains("BE|007-ALM|Almaviva|6|9.000");
    }

    private OrderId paidWithTwoCasesOfThreeMagnums(String country) {
        var order = placedFor(country);
        var lines =
                List.of(
                        new PricedLine(Shop.ALMAVIVA, LocalizedText.of("Almaviva"), 90_000, 2, 3),
                        new PricedLine(Shop.BAROLO, LocalizedText.of("Barolo"), 20_000, 2));
        shop.saga.send(Saga.completed(order, lines, 0, 3_000, Shop.WINDOW));
        shop.customer.awaitStatus(order, "NOTPAYED");
        return shop.pay(order);
    }

    /// Returns zones in which Finland's rate rises from 19 to 21 % on this day.
    private static String finland(LocalDate day) {
        return ZONES.replace("\"AT\",\"BE\",\"DK\"", "\"FI\"")
                .replace(
                        ":25", ":19,\"changes\":[{\"from\":\"%s\",\"percent\":21}]".formatted(day));
    }

    private void storeSettings(String sections) {
        settings.store("{\"version\":%d,%s}".formatted(settings.get().version() + 1, sections));
        settings.refresh();
    }

    private boolean isQuotedAsExport(String country, String postalCode) {
        var query =
                "{\"country\":\"%s\",\"postalCode\":\"%s\",\"bottles\":1,\"subtotal\":1}"
                        .formatted(country, postalCode);
        return shop.customer.post("/api/addresses/quotes", query).expect(200).has("/export");
    }

    private OrderId placedFor(String country) {
        return placedFor(country, "1010");
    }

    private OrderId placedFor(String country, String postalCode) {
        return shop.order(
                        ",\"fulfilment\":{\"type\":\"DELIVERY\",%s}"
                                .formatted(in(country, postalCode)))
                .expect(202)
                .orderId();
    }

    private static String in(String country, String postalCode) {
        return """
        "address":{"recipient":"Kim","phone":"+821023456789","postalCode":"%s",
                   "line1":"1 Way","town":"Town","country":"%s"}
        """
                .formatted(postalCode, country);
    }

    private List<Booking> bookingsOf(OrderId order) {
        return movements.bookingsOf(Set.of(order));
    }

    private TestResponse save(String zones) {
        return save(
                "delivery",
                "{\"offered\":true,\"cost\":0,\"countries\":[],\"zones\":[%s]}".formatted(zones));
    }

    private TestResponse save(String section, String value) {
        return shop.admin.put(
                "/api/settings/" + section,
                "{\"basedOn\":%d,\"value\":%s}".formatted(settings.get().version(), value));
    }

    private static String aroundToday() {
        var today = LocalDate.now(TestClock.RUNNING);
        return "?from=%s&until=%s".formatted(today.minusDays(1), today.plusDays(1));
    }

    private TestResponse report(String name) {
        return shop.admin.get("/api/reports/" + name + aroundToday()).expect(200);
    }

    /// Returns these columns of each row.
    private List<String> sheet(String path, String name, int... columns) throws IOException {
        var file = shop.admin.with("Accept", XlsxWriter.TYPE).get(path + aroundToday()).expect(200);
        var formatter = new DataFormatter(Locale.US);
        List<String> rows = new ArrayList<>();
        try (var workbook = new XSSFWorkbook(new ByteArrayInputStream(file.response().body()))) {
            for (var row : workbook.getSheet(name)) {
                var cells = new StringJoiner("|");
                for (int column : columns) {
                    cells.add(formatter.formatCellValue(row.getCell(column)));
                }
                rows.add(cells.toString());
            }
        }
        return rows;
    }
}
