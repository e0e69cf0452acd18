package com.winemall.order.fulfilment;

import com.winemall.contracts.OrderId;
import com.winemall.order.fulfilment.FulfilmentController.NewShipment;
import com.winemall.order.orders.OrderBatches;
import com.winemall.order.orders.OrderList;
import com.winemall.order.orders.core.FulfilmentRules.Outcome;
import com.winemall.order.orders.core.LockedOrder;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.OrderStatus;
import com.winemall.starter.web.Caller;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.validation.constraints.Size;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Ships orders by a file of tracking numbers. A row that cannot be used does not stop the others.
@RestController
class ShipmentImportController {

    private static final Logger log = LoggerFactory.getLogger(ShipmentImportController.class);

    private final OrderList list;
    private final OrderBatches batches;
    private final Carriers carriers;

    ShipmentImportController(OrderList list, OrderBatches batches, Carriers carriers) {
        this.list = list;
        this.batches = batches;
        this.carriers = carriers;
    }

    /// Importing the same file again changes nothing.
    ///
    /// @param carrier used for rows that name no carrier
    @Operation(summary = "Import a carrier's file of tracking numbers")
    @PostMapping(
            path = "/api/shipments/imports",
            consumes = MediaType.APPLICATION_OCTET_STREAM_VALUE)
    ImportedShipments importFile(
            Caller caller,
            @RequestParam(required = false) @Nullable @Size(max = NewShipment.TEXT_MAX)
                    String carrier,
            @RequestBody byte[] file) {
        var rows = TrackingFile.read(file, carrier == null ? "" : carrier.strip());
        var known =
                list.named(
                        rows.stream().map(TrackingFile.Row::orderKey).collect(Collectors.toSet()));
        List<ImportedParcel> results = new ArrayList<>();
        Map<Consignment, List<TrackingFile.Row>> wanted = new LinkedHashMap<>();
        for (var row : rows) {
            var matching = known.getOrDefault(row.orderKey(), List.of());
            var fault = faultOf(row, matching);
            var id = matching.size() == 1 ? matching.getFirst() : null;
            if (fault == null) {
                wanted.computeIfAbsent(
                                new Consignment(matching.getFirst(), row.carrier()),
                                _ -> new ArrayList<>())
                        .add(row);
            } else {
                results.add(ImportedParcel.of(row, fault, id, null));
            }
        }
        batches.changeAll(
                wanted.keySet().stream().map(Consignment::orderId).collect(Collectors.toSet()),
                batch ->
                        wanted.forEach((it, parcels) ->
                                results.addAll(
                                        ship(batch.get(it.orderId()), it.carrier(), parcels))));
        results.sort(Comparator.comparingInt(ImportedParcel::row));
        long shipped =
                results.stream()
                        .filter(it -> it.result() == Result.SHIPPED)
                        .map(ImportedParcel::orderId)
                        .distinct()
                        .count();
        log.atInfo()
                .addKeyValue("callerId", caller.id())
                .addKeyValue("rows", rows.size())
                .addKeyValue("shipped", shipped)
                .log("tracking numbers imported");
        return new ImportedShipments(shipped, results);
    }

    private static @Nullable Result faultOf(TrackingFile.Row row, List<OrderId> matching) {
        if (matching.size() != 1) {
            return matching.isEmpty() ? Result.UNKNOWN_ORDER : Result.AMBIGUOUS_ORDER;
        }
        if (row.hasDamagedNumber()) {
            return row.trackingNumber().isEmpty() ? Result.NO_NUMBER : Result.DAMAGED_NUMBER;
        }
        return row.carrier().isEmpty() || row.carrier().length() > NewShipment.TEXT_MAX
                ? Result.NO_CARRIER
                : null;
    }

    private List<ImportedParcel> ship(
            LockedOrder locked, String carrier, List<TrackingFile.Row> rows) {
        var numbers = rows.stream().map(TrackingFile.Row::trackingNumber).distinct().toList();
        var order = locked.order();
        var result =
                numbers.size() > NewShipment.PARCELS_MAX
                        ? Result.TOO_MANY_PARCELS
                        : ship(locked, carriers.shipment(carrier, numbers));
        return rows.stream()
                .map(row -> ImportedParcel.of(row, result, order.id(), order.status()))
                .toList();
    }

    /// A file can add parcels, but it never replaces a parcel or restores a withdrawn shipment,
    /// because the file may be an old one.
    private static Result ship(LockedOrder locked, Order.Shipment shipment) {
        var before = locked.order().shipment();
        if (before != null && before.trackingNumbers().containsAll(shipment.trackingNumbers())) {
            return Result.UNCHANGED;
        }
        if (before != null && !shipment.includes(before)) {
            return Result.SHIPPED_OTHERWISE;
        }
        if (before == null
                && !Collections.disjoint(
                        locked.order().withdrawnNumbers(), shipment.trackingNumbers())) {
            return Result.WITHDRAWN;
        }
        return switch (locked.fulfilment().ship(shipment)) {
            case Outcome.Done _ -> Result.SHIPPED;
            case Outcome.WrongStatus _, Outcome.Refunded _ -> Result.WRONG_STATUS;
            case Outcome.OnHold _ -> Result.ON_HOLD;
            case Outcome.NotForDelivery _ -> Result.PICKUP;
            case Outcome.AddressNotChecked _ -> Result.ADDRESS_CHANGED;
            case Outcome.TooCheap _,
                    Outcome.NotForPickup _,
                    Outcome.NoAddress _,
                    Outcome.Packed _,
                    Outcome.UnknownStore _,
                    Outcome.WrongCode _,
                    Outcome.TooManyWrongCodes _ ->
                    throw new IllegalStateException(
                            "unexpected refusal to ship " + locked.order().id());
        };
    }

    private record Consignment(OrderId orderId, String carrier) {}

    /// @param shipped the number of orders that were shipped; the customer of each gets a mail
    record ImportedShipments(long shipped, List<ImportedParcel> rows) {}

    /// @param order as the file has it
    record ImportedParcel(
            int row,
            String order,
            String trackingNumber,
            Result result,
            @Nullable OrderId orderId,
            @Nullable OrderStatus orderStatus) {

        static ImportedParcel of(
                TrackingFile.Row row,
                Result result,
                @Nullable OrderId id,
                @Nullable OrderStatus status) {
            return new ImportedParcel(
                    row.number(), row.order(), row.trackingNumber(), result, id, status);
        }
    }

    enum Result {
        SHIPPED,
        UNCHANGED,
        UNKNOWN_ORDER,
        /// Several orders have this short number, so the row needs the order's full id.
        AMBIGUOUS_ORDER,
        NO_NUMBER,
        DAMAGED_NUMBER,
        NO_CARRIER,
        TOO_MANY_PARCELS,
        SHIPPED_OTHERWISE,
        /// Staff have withdrawn a shipment with this number.
        WITHDRAWN,
        WRONG_STATUS,
        ON_HOLD,
        PICKUP,
        ADDRESS_CHANGED
    }
}
