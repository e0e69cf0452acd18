package com.winemall.order.backoffice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.PricedLine;
import com.winemall.order.Answer;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Saga;
import com.winemall.order.Shop;
import com.winemall.order.backoffice.statement.Booking;
import com.winemall.order.backoffice.statement.MoneyMovementRepository;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.spreadsheets.XlsxWriter;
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
    private final OrderChangeService batches;
    private final JdbcClient jdbc;
    @AutoClose private final Shop shop;

    VatIT(
            SettingsReadModel settings,
            MoneyMovementRepository movements,
            OrderChangeService batches,
            JdbcClient jdbc,
            @LocalServerPort int port) {
        this.settings = settings;
        this.movements = movements;
        this.batches = batches;
        this.jdbc = jdbc;
        this.shop = new Shop(port);
    }

    @BeforeEach
    void save_the_zones() {
        save(ZONES).expect(200);
    }

    /// Other tests rely on the values of the properties.
    @AfterEach
    void forget_all_changes() {
        jdbc.sql("delete from settings_change").update();
        settings.store("{\"version\":%d}".formatted(settings.get().version() + 1));
        settings.refresh();
    }

    @Test
    void a_request_without_vat_keeps_that_of_a_zone_with_other_places_or_another_name() {
        var withoutVat = ZONES.replace(OWN_RATE, "").replace(EXPORT, "");

        var kept = save(withoutVat.replace(",\"DK\"", "").replace("World", "Overseas")).expect(200);
        var removed = save(ZONES.replace("EXPORT", "SHOP_RATE")).expect(200);

        assertThat(kept.number("/settings/delivery/zones/1/vat/percent")).isEqualTo(25);
        assertThat(kept.text("/settings/delivery/zones/2/vat/kind")).isEqualTo("EXPORT");
        assertThat(removed.has("/settings/delivery/zones/2/vat")).isFalse();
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
                    """)
    void a_faulty_rate_and_an_export_to_the_own_country_are_refused(
            String right, String wrong, String field) {
        assertThat(save(ZONES.replace(right, wrong)).expect(400).invalidField()).isEqualTo(field);
    }

    @Test
    void version_one_is_kept_from_starting_while_a_zone_has_vat_of_its_own() {
        var guard =
                jdbc.sql("select query from version_guard where migration like 'V8%'")
                        .query(String.class)
                        .single();
        int withVat = jdbc.sql(guard).query().listOfRows().size();

        save(ZONES.replace("EXPORT", "SHOP_RATE")
                        .replace("OWN_RATE\",\"percent\":25", "SHOP_RATE\""))
                .expect(200);

        assertThat(jdbc.sql(guard).query().listOfRows()).hasSize(withVat - 1);
    }

    @Test
    void a_new_destination_and_an_erased_address_only_add_to_the_bookings() throws IOException {
        var order = shop.pay(shop.accept(placedFor("AT"), 0, 3_000));
        shop.refund(order, 3_000);
        shop.awaitRefunds(order, "REFUNDED");
        var before = bookingsOf(order);
        assertThat(before).allMatch(Booking::hasZoneVat);

        shop.admin.put("/api/orders/" + order + "/address", "{%s}".formatted(in("CH"))).expect(200);
        assertThat(shop.get(order).text("/conditions/export")).isEqualTo("true");
        var moved = bookingsOf(order);
        batches.changeAll(Set.of(order), it -> it.all().forEach(LockedOrder::erasePersonalData));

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
        var ofVersionOne = shop.deliver(paidWithTwoCasesOfThreeMagnums("DK"));
        jdbc.sql("update customer_order set shipped_at = null where id = ?")
                .param(ofVersionOne.value())
                .update();
        var neverLeft = paidWithTwoCasesOfThreeMagnums("DK");
        shop.admin.post(neverLeft, "shipment", Shop.PARCEL).expect(200);
        shop.admin.delete("/api/orders/" + neverLeft + "/shipment").expect(200);
        // The audits of other tests would find an adjustment that is still due.
        jdbc.sql("update order_reduction set due_at = null where order_id = ?")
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

    private OrderId placedFor(String country) {
        return shop.order(",\"fulfilment\":{\"type\":\"DELIVERY\",%s}".formatted(in(country)))
                .expect(202)
                .orderId();
    }

    private static String in(String country) {
        return """
        "address":{"recipient":"Kim","phone":"010-2345-6789","postalCode":"1010",
                   "line1":"1 Way","town":"Town","country":"%s"}
        """
                .formatted(country);
    }

    private List<Booking> bookingsOf(OrderId order) {
        return movements.bookingsOf(Set.of(order));
    }

    private Answer save(String zones) {
        return shop.admin.put(
                "/api/settings/delivery",
                """
                {"basedOn":%d,"value":{"offered":true,"cost":0,"countries":[],"zones":[%s]}}
                """
                        .formatted(settings.get().version(), zones));
    }

    private static String aroundToday() {
        var today = LocalDate.now(TestClock.RUNNING);
        return "?from=%s&until=%s".formatted(today.minusDays(1), today.plusDays(1));
    }

    private Answer report(String name) {
        return shop.admin.get("/api/reports/" + name + aroundToday()).expect(200);
    }

    /// Returns these columns of each row.
    private List<String> sheet(String path, String name, int... columns) throws IOException {
        var file = shop.admin.with("Accept", XlsxWriter.TYPE).get(path + aroundToday()).expect(200);
        var shown = new DataFormatter(Locale.US);
        List<String> rows = new ArrayList<>();
        try (var workbook = new XSSFWorkbook(new ByteArrayInputStream(file.response().body()))) {
            for (var row : workbook.getSheet(name)) {
                var cells = new StringJoiner("|");
                for (int column : columns) {
                    cells.add(shown.formatCellValue(row.getCell(column)));
                }
                rows.add(cells.toString());
            }
        }
        return rows;
    }
}
