package com.winemall.order.backoffice.exports;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.queries.OrderListRepository;
import com.winemall.order.orders.queries.OrderListRepository.Search;
import com.winemall.spreadsheets.export.CsvWriter;
import com.winemall.starter.Prefetch;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/// The orders that a file is to have. They are read in batches, so that no database connection
/// waits for a slow download.
///
/// @param beforeWriting the step that turns a batch into the orders to write
record OrderFile(
        OrderListRepository orders,
        Search search,
        @Nullable OrderId after,
        UnaryOperator<List<Order>> beforeWriting) {

    static final int BATCH = 1_000;

    private static final String HEADER =
            "id,placedAt,status,reason,customerId,wines,bottles,subtotal,discount,total,promoCode,"
                    + "fulfilment,storeId,recipient,phone,postalCode,address,country,carrier,"
                    + "trackingNumber,updatedAt,deliveryCost,hold,note,packedAt,trackingNumbers,refunded,boxId,town,"
                    + "offlinePayment,received";

    /// Writes a CSV file for integrations, with times in UTC and money in minor units.
    void writeCsv(OutputStream out) throws IOException {
        var file = new CsvWriter(out, HEADER);
        for (var batch : batches()) {
            for (var order : batch) {
                write(order, file);
            }
        }
        file.flush();
    }

    Iterable<List<Order>> batches() {
        Iterable<List<Order>> stored =
                () ->
                        Stream.iterate(
                                        orders.page(search, after, 0, BATCH),
                                        batch -> !batch.isEmpty(),
                                        batch ->
                                                batch.size() < BATCH
                                                        ? List.of()
                                                        : orders.page(
                                                                search,
                                                                batch.getLast().id(),
                                                                0,
                                                                BATCH))
                                .iterator();
        return () ->
                StreamSupport.stream(Prefetch.oneAhead(stored).spliterator(), false)
                        .map(beforeWriting)
                        .iterator();
    }

    private static void write(Order order, CsvWriter file) throws IOException {
        var shipment = order.handover().shipment();
        var fulfilment = order.fulfilment();
        var address = fulfilment == null ? null : fulfilment.address();
        var offline = order.offlinePayment();
        file.row(
                order.id(),
                order.placement().at(),
                order.status(),
                order.progress().reason(),
                order.customerId(),
                order.bill().remainingLines().stream()
                        .map(line -> line.quantity() + " × " + titleOf(line).en())
                        .collect(Collectors.joining("; ")),
                order.bill().bottles().count(),
                order.bill().subtotal(),
                order.bill().discount(),
                order.total(),
                order.checkout().promoCode(),
                fulfilment == null ? null : fulfilment.type(),
                fulfilment == null ? null : fulfilment.storeId(),
                address == null ? null : address.recipient(),
                address == null ? null : address.phone(),
                address == null ? null : address.postalCode(),
                address == null ? null : address.lines(),
                address == null ? null : address.country(),
                shipment == null ? null : shipment.carrier(),
                shipment == null ? null : shipment.trackingNumber(),
                order.progress().updatedAt(),
                order.bill().deliveryCost(),
                order.hold(),
                fulfilment == null ? null : fulfilment.note(),
                order.handover().packedAt(),
                shipment == null ? null : String.join("; ", shipment.trackingNumbers()),
                order.isRefunded(),
                order.handover().boxId(),
                address == null ? null : address.town(),
                offline == null ? null : offline.method(),
                offline == null ? null : offline.received());
    }

    /// Returns the wine's id as long as the order does not know its title.
    static LocalizedText titleOf(LineItem line) {
        return line.title() == null
                ? LocalizedText.of(line.productId().toString(), null)
                : line.priced().title();
    }
}
