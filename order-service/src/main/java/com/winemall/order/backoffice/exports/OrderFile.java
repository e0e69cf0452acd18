package com.winemall.order.backoffice.exports;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderList;
import com.winemall.order.orders.OrderList.Search;
import com.winemall.order.orders.core.Order;
import com.winemall.settings.ShopCurrency;
import com.winemall.spreadsheets.XlsxWriter;
import com.winemall.starter.web.CsvWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.time.ZoneId;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Writes orders to a file, one row each. The orders are read in batches, so that no database
/// connection waits for a slow download.
record OrderFile(OrderList orders, Search search, @Nullable OrderId after) {

    private static final int BATCH = 1_000;

    private static final String HEADER =
            "id,placedAt,status,reason,customerId,wines,bottles,subtotal,discount,total,couponCode,"
                    + "fulfilment,storeId,recipient,phone,postalCode,address,country,carrier,"
                    + "trackingNumber,updatedAt,deliveryCost,hold,note,packedAt,trackingNumbers,refunded";

    /// Writes a CSV file for programs, with times in UTC and money in minor units.
    void writeCsv(OutputStream out) throws IOException {
        var file = new CsvWriter(out, HEADER);
        write(file::row, amount -> amount);
        file.flush();
    }

    /// Writes a spreadsheet for people, with times in the shop's zone and money with its decimals.
    void writeXlsx(OutputStream out, ZoneId zone, ShopCurrency currency) throws IOException {
        var file = new XlsxWriter(out, zone);
        file.sheet("orders", HEADER);
        write(file::row, amount -> BigDecimal.valueOf(amount, currency.digits()));
        file.finish();
    }

    private void write(Rows file, LongFunction<Number> money) throws IOException {
        var last = after;
        List<Order> batch;
        do {
            batch = orders.page(search, last, 0, BATCH);
            for (var order : batch) {
                write(order, file, money);
            }
            if (!batch.isEmpty()) {
                last = batch.getLast().id();
            }
        } while (batch.size() == BATCH);
    }

    private static void write(Order order, Rows file, LongFunction<Number> money)
            throws IOException {
        var shipment = order.shipment();
        var wanted = order.fulfilment();
        var address = wanted == null ? null : wanted.address();
        file.row(
                order.id(),
                order.placedAt(),
                order.status(),
                order.reason(),
                order.customerId(),
                order.linesLeft().stream()
                        .map(line ->
                                line.quantity()
                                        + " × "
                                        + (line.name() == null ? line.productId() : line.name()))
                        .collect(Collectors.joining("; ")),
                order.units(),
                money.apply(order.bill().subtotal()),
                money.apply(order.bill().discount()),
                money.apply(order.total()),
                order.checkout().couponCode(),
                wanted == null ? null : wanted.type(),
                wanted == null ? null : wanted.storeId(),
                address == null ? null : address.recipient(),
                address == null ? null : address.phone(),
                address == null ? null : address.postalCode(),
                address == null ? null : address.lines(),
                address == null ? null : address.country(),
                shipment == null ? null : shipment.carrier(),
                shipment == null ? null : shipment.trackingNumber(),
                order.updatedAt(),
                money.apply(order.bill().deliveryCost()),
                order.hold(),
                wanted == null ? null : wanted.note(),
                order.packedAt(),
                shipment == null ? null : String.join("; ", shipment.trackingNumbers()),
                order.isRefunded());
    }

    private interface Rows {
        void row(@Nullable Object... values) throws IOException;
    }
}
