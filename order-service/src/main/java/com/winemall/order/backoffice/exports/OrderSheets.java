package com.winemall.order.backoffice.exports;

import static com.winemall.order.backoffice.workbooks.ColumnHeading.ADDRESS;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.BOTTLES;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.BOX;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.BUYER;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.CARRIER;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.COUNTRY;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.COUPON;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.DELIVERY_COST;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.DISCOUNT;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.EMAIL;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.FULFILMENT;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.GROSS;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.HOLD;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.NET;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.NOTE;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.OFFLINE_PAYMENT;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.ORDER_ID;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.ORDER_NUMBER;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.PACKED_AT;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.PHONE;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.PLACED_AT;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.POSTAL_CODE;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.QUANTITY;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.REASON;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.RECEIVED;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.RECIPIENT;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.SKU;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.STATUS;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.STORE;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.SUBTOTAL;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.TOWN;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.TRACKING_NUMBER;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.UNIT_PRICE;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.VAT;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.VAT_RATE;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.WINE;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.WINES;

import com.winemall.contracts.pricing.OrderItems;
import com.winemall.order.backoffice.statement.IncludedVat;
import com.winemall.order.backoffice.workbooks.ColumnHeading;
import com.winemall.order.backoffice.workbooks.StaffWorkbook;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.spreadsheets.export.DeferredRows;
import com.winemall.spreadsheets.export.RowSink;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Writes orders for people: a sheet with a row for each order, which is also the packing list, and
/// a sheet with a row for each line. The amounts are what the orders cost now, after adjustments.
record OrderSheets(OrderFile selection, StaffWorkbook file) {

    private static final List<ColumnHeading> OF_ORDERS =
            List.of(
                    ORDER_NUMBER,
                    PLACED_AT,
                    STATUS,
                    BUYER,
                    EMAIL,
                    WINES,
                    BOTTLES,
                    FULFILMENT,
                    STORE,
                    RECIPIENT,
                    PHONE,
                    POSTAL_CODE,
                    ADDRESS,
                    TOWN,
                    COUNTRY,
                    NOTE,
                    CARRIER,
                    TRACKING_NUMBER,
                    BOX,
                    PACKED_AT,
                    HOLD,
                    REASON,
                    SUBTOTAL,
                    DISCOUNT,
                    COUPON,
                    DELIVERY_COST,
                    NET,
                    VAT,
                    GROSS,
                    VAT_RATE,
                    OFFLINE_PAYMENT,
                    RECEIVED,
                    ORDER_ID);

    private static final List<ColumnHeading> OF_LINES =
            List.of(
                    ORDER_NUMBER,
                    PLACED_AT,
                    STATUS,
                    BUYER,
                    SKU,
                    WINE,
                    QUANTITY,
                    BOTTLES,
                    UNIT_PRICE,
                    DISCOUNT,
                    NET,
                    VAT,
                    GROSS,
                    VAT_RATE,
                    ORDER_ID);

    void write() throws IOException {
        try (var lines = new DeferredRows()) {
            file.sheet("sheet.orders", OF_ORDERS);
            for (var batch : selection.batches()) {
                file.names().lookUpBuyers(batch.stream().map(Order::customerId));
                file.names()
                        .lookUpSkus(
                                batch.stream()
                                        .flatMap(it -> it.lines().stream())
                                        .map(LineItem::productId));
                for (var order : batch) {
                    order(order);
                    lines(order, lines);
                }
            }
            file.sheet("sheet.lines", OF_LINES);
            lines.copyTo(file);
        }
    }

    private void order(Order order) throws IOException {
        var texts = file.texts();
        var shipment = order.handover().shipment();
        var fulfilment = order.fulfilment();
        var address = fulfilment == null ? null : fulfilment.address();
        var offline = order.offlinePayment();
        long vat = new IncludedVat(vatPercent(order)).add(order.total());
        file.row(
                order.id().number(),
                order.placement().at(),
                status(order),
                file.buyer(order.customerId()),
                file.names().email(order.customerId()),
                wines(order),
                order.bill().bottles().count(),
                fulfilment == null ? null : texts.of(fulfilment.type()),
                fulfilment == null ? null : store(fulfilment),
                address == null ? null : address.recipient(),
                address == null ? null : address.phone(),
                address == null ? null : address.postalCode(),
                address == null ? null : address.street(),
                address == null ? null : address.town(),
                address == null ? null : address.country(),
                fulfilment == null ? null : fulfilment.note(),
                shipment == null ? null : shipment.carrier(),
                shipment == null ? null : String.join("; ", shipment.trackingNumbers()),
                order.handover().boxId() == null ? null : order.handover().boxId().number(),
                order.handover().packedAt(),
                order.hold() == null ? null : texts.of(order.hold()),
                order.progress().reason() == null ? null : texts.of(order.progress().reason()),
                file.money(order.bill().subtotal()),
                file.money(order.bill().discount()),
                order.checkout().promoCode(),
                file.money(order.bill().deliveryCost()),
                file.money(order.total() - vat),
                file.money(vat),
                file.money(order.total()),
                vatPercent(order),
                offline == null ? null : texts.of(offline.method()),
                offline == null ? null : file.money(offline.received()),
                order.id());
    }

    /// Lists each mixed case with its wines in brackets, and then the other units.
    private String wines(Order order) {
        return order.billing().items().itemsIn(order.bill()).stream()
                .filter(it -> it.units().values().stream().anyMatch(units -> units > 0))
                .map(it -> textOf(it, order))
                .collect(Collectors.joining("; "));
    }

    private String textOf(OrderItems.Item item, Order order) {
        var wines =
                item.units().keySet().stream()
                        .filter(wine -> item.unitsOf(wine) > 0)
                        .map(wine ->
                                item.unitsOf(wine)
                                        + " × "
                                        + file.texts()
                                                .of(OrderFile.titleOf(order.bill().lineOf(wine))))
                        .collect(Collectors.joining("; "));
        var mixed = item.mixedCase();
        if (mixed == null) {
            return wines;
        }
        var count = item.equals(item.completeCases()) ? item.cases() + " × " : "";
        return "%s%s (%s)".formatted(count, file.texts().of(mixed.name()), wines);
    }

    private void lines(Order order, RowSink sheet) throws IOException {
        var vat = new IncludedVat(vatPercent(order));
        for (var line : order.bill().remainingLines()) {
            line(order, line, line.price(), vat.add(line.price()), sheet);
        }
        long delivery = order.bill().deliveryCost();
        if (delivery != 0) {
            line(order, null, delivery, vat.add(delivery), sheet);
        }
    }

    /// @param line the line item, or null for the delivery charge
    private void line(Order order, @Nullable LineItem line, long gross, long vat, RowSink sheet)
            throws IOException {
        sheet.row(
                order.id().number(),
                order.placement().at(),
                status(order),
                file.buyer(order.customerId()),
                line == null ? null : file.names().sku(line.productId()),
                line == null ? file.texts().delivery() : file.texts().of(OrderFile.titleOf(line)),
                line == null ? null : line.quantity(),
                line == null ? null : line.bottles().count(),
                line == null ? null : file.money(line.unitPrice()),
                line == null ? null : file.money(line.discount()),
                file.money(gross - vat),
                file.money(vat),
                file.money(gross),
                vatPercent(order),
                order.id());
    }

    private String status(Order order) {
        return order.isRefunded()
                ? file.texts().of("cell.refunded")
                : file.texts().of(order.status());
    }

    /// Returns null for a delivery.
    private @Nullable String store(Fulfilment fulfilment) {
        var id = fulfilment.storeId();
        return file.shop().pickup().allStores().stream()
                .filter(it -> id != null && it.id().equals(id.value()))
                .map(it -> file.texts().of(it.name()))
                .findAny()
                .orElse(null);
    }

    private static @Nullable BigDecimal vatPercent(Order order) {
        return order.conditions().vatPercent();
    }
}
