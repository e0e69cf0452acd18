package com.winemall.order.fulfilment;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.OrderId;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.spreadsheets.export.XlsxWriter;
import com.winemall.test.TestClock;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.poi.ss.usermodel.WorkbookFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;

@OrderServiceTest
class ShipmentImportIT {

    private static final Charset KOREAN = Charset.forName("x-windows-949");

    @AutoClose private final Shop shop;

    ShipmentImportIT(@LocalServerPort int port) {
        this.shop = new Shop(port);
    }

    @Test
    void the_good_rows_are_shipped_and_the_others_named_and_the_same_file_again_changes_nothing() {
        var inTwoParcels = shop.paid();
        var cancelled = shop.paid();
        var rounded = shop.paid();
        shop.customer.post(cancelled, "cancellation");
        var file =
                String.join(
                                "\r\n",
                                "고객주문번호,운송장번호",
                                inTwoParcels.number() + ",6812-0000-0001",
                                cancelled.number() + ",681200000002",
                                "0000 0000,681200000003",
                                rounded + ",6.812E+11",
                                inTwoParcels + ",681200000005",
                                rounded + ",")
                        .getBytes(KOREAN);

        var first = upload(file, "CJ");
        var again = upload(file, "CJ");

        assertThat(first.number("shipped")).isEqualTo(1);
        assertThat(first.values("result"))
                .containsExactly(
                        "SHIPPED",
                        "WRONG_STATUS",
                        "UNKNOWN_ORDER",
                        "DAMAGED_NUMBER",
                        "SHIPPED",
                        "NO_NUMBER");
        assertThat(first.number("/rows/1/row")).isEqualTo(3);
        assertThat(first.text("/rows/1/orderStatus")).isEqualTo("CANCELLED");
        assertThat(numbersOf(inTwoParcels)).containsExactly("681200000001", "681200000005");
        assertThat(shop.get(rounded).text("status")).isEqualTo("PREPARING");
        assertThat(again.number("shipped")).isZero();
        assertThat(again.text("/rows/0/result")).isEqualTo("UNCHANGED");
    }

    @Test
    void an_order_is_delivered_once_the_file_has_a_day_for_each_parcel() {
        var order = shop.paid();
        var today = LocalDate.ofInstant(TestClock.now(), ZoneId.of("Asia/Seoul"));
        var file = "고객주문번호,운송장번호,배송완료일\n%1$s,79001,%2$s\n%1$s,79002,%3$s";

        var partly = upload(file.formatted(order, today, "").getBytes(KOREAN), "CJ");
        var invalid = upload(file.formatted(order, today, "soon").getBytes(KOREAN), "CJ");
        var fully = upload(file.formatted(order, today, today).getBytes(KOREAN), "CJ");

        assertThat(partly.text("/rows/0/delivery")).isEqualTo("PARCELS_MISSING");
        assertThat(invalid.text("/rows/0/delivery")).isEqualTo("INVALID_DAY");
        assertThat(fully.text("/rows/0/delivery")).isEqualTo("DELIVERED");
        assertThat(shop.get(order).text("status")).isEqualTo("DELIVERED");
    }

    @Test
    void a_second_file_adds_its_parcels_and_an_old_file_undoes_no_correction() {
        var order = shop.paid();

        assertThat(resultOf(order, "", "7001")).isEqualTo("NO_CARRIER");
        assertThat(resultOf(order, "CJ", "7001")).isEqualTo("SHIPPED");
        assertThat(resultOf(order, "Hanjin", "7002")).isEqualTo("SHIPPED_OTHERWISE");
        assertThat(resultOf(order, "대한통운", "7000-0000-0002 7000-0000-0003")).isEqualTo("SHIPPED");
        assertThat(numbersOf(order)).containsExactly("7001", "700000000002", "700000000003");

        shop.admin
                .post(order, "shipment", "{\"carrier\":\"CJ\",\"trackingNumber\":\"7004\"}")
                .expect(200);
        assertThat(resultOf(order, "CJ", "7001")).isEqualTo("WITHDRAWN");
    }

    @Test
    void an_old_file_does_not_undo_the_withdrawal_of_a_shipment() {
        var order = shop.paid();
        assertThat(resultOf(order, "CJ", "7101")).isEqualTo("SHIPPED");
        shop.admin.delete("/api/orders/" + order + "/shipment").expect(200);

        assertThat(resultOf(order, "CJ", "7101")).isEqualTo("WITHDRAWN");
        assertThat(shop.get(order).text("status")).isEqualTo("PREPARING");
        assertThat(resultOf(order, "CJ", "7102")).isEqualTo("SHIPPED");
    }

    @Test
    void the_number_of_another_customers_parcel_is_noticed() {
        var order = shop.paid();
        try (var other = new Shop(shop.customer.port())) {
            var otherCustomersOrder = other.paid();
            var twice =
                    "Order,Tracking number\n%s,7201\n%s,7201".formatted(order, otherCustomersOrder);
            assertThat(upload(twice.getBytes(KOREAN), "CJ").values("result"))
                    .containsExactly("NUMBER_IN_USE", "NUMBER_IN_USE");
            var label =
                    "{\"carrier\":\"CJ\",\"trackingNumber\":\"72-02\",\"rejectUsedNumbers\":true}";
            shop.admin.post(otherCustomersOrder, "shipment", label).expect(200);

            assertThat(resultOf(order, "CJ", "7202")).isEqualTo("NUMBER_IN_USE");
            var rejected = shop.admin.post(order, "shipment", label);
            rejected.assertProblem(409, "TRACKING_NUMBER_IN_USE");
            assertThat(rejected.orderId()).isEqualTo(otherCustomersOrder);
            shop.admin.post(order, "shipment", label.replace("true", "false")).expect(200);
        }
    }

    @Test
    void the_packing_list_is_read_back_with_the_numbers_filled_in() throws IOException {
        var order = shop.paid();
        var list =
                shop.admin.with("Accept", XlsxWriter.TYPE).get("/api/orders?scope=all&q=" + order);
        var filled = new ByteArrayOutputStream();
        try (var workbook =
                WorkbookFactory.create(new ByteArrayInputStream(list.response().body()))) {
            var sheet = workbook.getSheetAt(0);
            for (var title : sheet.getRow(0)) {
                if (title.getStringCellValue().equals("Tracking number")) {
                    sheet.getRow(1)
                            .createCell(title.getColumnIndex())
                            .setCellValue(681_200_000_009.0);
                }
            }
            workbook.write(filled);
        }

        upload(filled.toByteArray(), "CJ");

        assertThat(numbersOf(order)).containsExactly("681200000009");
    }

    @Test
    void a_choice_of_columns_is_stored_for_the_next_file_with_the_same_titles() {
        var first = shop.paid();
        var second = shop.paid();
        var titles = "Parcels of today\nNr. " + first + ";Label;Ours\n";
        var file = (titles + "1;7301;" + first.number()).getBytes(KOREAN);
        var next = (titles + "1;7302;" + second.number()).getBytes(KOREAN);
        var staff = shop.admin.with("Content-Type", "application/octet-stream");

        staff.send("POST", "/api/shipments/imports?carrier=CJ", file).expect(400);
        var chosen = upload(file, "CJ&titleRow=2&columns=order:3,trackingNumber:2");
        var preview = staff.send("POST", "/api/shipments/imports/columns", next).expect(200);
        upload(next, "CJ");

        assertThat(chosen.text("/columnsSkipped/0")).isEqualTo("Nr. " + first);
        assertThat(preview.at("remembered").asBoolean()).isTrue();
        assertThat(preview.number("/fields/0/column")).isEqualTo(3);
        assertThat(numbersOf(first)).containsExactly("7301");
        assertThat(numbersOf(second)).containsExactly("7302");
    }

    @Test
    void a_choice_for_a_file_without_titles_is_proposed_but_never_applied_unseen() {
        var first = shop.paid();
        var second = shop.paid();
        var next = ("JD7402;Kim;;x;" + second.number()).getBytes(KOREAN);
        upload(
                ("JD7401;Lee;;x;" + first.number()).getBytes(KOREAN),
                "CJ&columns=order:5,trackingNumber:1");

        var preview = send("/columns", "application/octet-stream", next).expect(200);

        assertThat(numbersOf(first)).containsExactly("JD7401");
        assertThat(preview.at("remembered").asBoolean()).isTrue();
        assertThat(preview.at("/values/0/values").findValuesAsString("text"))
                .containsExactly(second.number(), "JD7402", "", "");
        send("?carrier=CJ", "application/octet-stream", next).expect(400);
    }

    @Test
    void a_charset_is_taken_from_the_parameter_or_else_from_the_content_type() {
        var file =
                "order,trackingNumber,carrier\nA,1,Cœur €".getBytes(Charset.forName("ISO-8859-15"));

        var declared = send("/columns", "application/octet-stream; charset=ISO-8859-15", file);
        var chosen =
                send("/columns?charset=latin9", "application/octet-stream; charset=UTF-8", file);

        assertThat(List.of(declared, chosen))
                .allSatisfy(it -> {
                    assertThat(it.text("charset")).isEqualTo("ISO-8859-15");
                    assertThat(it.text("/values/0/values/2/text")).isEqualTo("Cœur €");
                });
    }

    @Test
    void an_empty_file_is_called_empty() {
        assertThat(
                        send("?carrier=CJ", "application/octet-stream", new byte[0])
                                .expect(400)
                                .text("fileError"))
                .isEqualTo("EMPTY");
    }

    private TestResponse send(String pathEnd, String type, byte[] file) {
        return shop.admin
                .with("Content-Type", type)
                .send("POST", "/api/shipments/imports" + pathEnd, file);
    }

    private String resultOf(OrderId order, String carrier, String... numbers) {
        var rows = Stream.of(numbers).map(it -> order + "," + it).collect(Collectors.joining("\n"));
        return upload(("Order,Tracking number\n" + rows).getBytes(KOREAN), carrier)
                .text("/rows/0/result");
    }

    private List<String> numbersOf(OrderId order) {
        return shop.get(order).at("/shipment/parcels").findValuesAsString("trackingNumber");
    }

    private TestResponse upload(byte[] file, String carrier) {
        return shop.admin
                .with("Content-Type", "application/octet-stream")
                .send("POST", "/api/shipments/imports?carrier=" + carrier, file)
                .expect(200);
    }
}
