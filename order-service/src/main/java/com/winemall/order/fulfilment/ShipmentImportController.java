package com.winemall.order.fulfilment;

import com.winemall.contracts.OrderId;
import com.winemall.order.fulfilment.ShippingController.NewShipment;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.SeparationOfDuties;
import com.winemall.order.orders.core.fulfilment.Shipment;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.rules.FulfilmentRules.Outcome;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.orders.core.rules.OrderBatch;
import com.winemall.order.orders.queries.OrderListRepository;
import com.winemall.settings.CurrentSettings;
import com.winemall.spreadsheets.ColumnChoice;
import com.winemall.spreadsheets.ColumnChoiceService;
import com.winemall.spreadsheets.FilePreview;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.heavy.HeavyWork;
import com.winemall.starter.web.heavy.Workload;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.constraints.Size;
import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

    private final OrderListRepository list;
    private final OrderChangeService orderChanges;
    private final SeparationOfDuties duties;
    private final Carriers carriers;
    private final ColumnChoiceService choices;
    private final Clock clock;
    private final CurrentSettings settings;

    ShipmentImportController(
            OrderListRepository list,
            OrderChangeService orderChanges,
            SeparationOfDuties duties,
            Carriers carriers,
            ColumnChoiceService choices,
            Clock clock,
            CurrentSettings settings) {
        this.list = list;
        this.orderChanges = orderChanges;
        this.duties = duties;
        this.carriers = carriers;
        this.choices = choices;
        this.clock = clock;
        this.settings = settings;
    }

    @Operation(
            summary = "Preview a tracking file's columns",
            description =
                    "Returns the column mapping and the first rows' values, without importing anything.")
    @RolesAllowed("CELLAR")
    @HeavyWork(Workload.IMPORT)
    @PostMapping(
            path = "/api/shipments/imports/columns",
            consumes = MediaType.APPLICATION_OCTET_STREAM_VALUE)
    FilePreview columns(ColumnChoice choice, @RequestBody byte[] file) {
        return choices.preview(
                TrackingFile.LAYOUT,
                choices.open(file, choice),
                choice,
                mapped -> TrackingFile.values(mapped, today()));
    }

    private LocalDate today() {
        return LocalDate.ofInstant(clock.instant(), settings.get().law().zone());
    }

    /// @param carrier the default carrier for rows without one
    @Operation(
            summary = "Import tracking numbers",
            description =
                    """
                    Marks the orders in a carrier's file as shipped, with one parcel per tracking
                    number. The file has up to 2,000 rows with the fields `order`, `trackingNumber`
                    and optionally `carrier` and `deliveredOn`. Each row's `result` is `SHIPPED`,
                    `UNCHANGED`, or the reason it was skipped, such as `OWN_ORDER` for the caller's
                    own order. If the file has a day of delivery for each of an order's parcels, the
                    order is marked as delivered on the last of them.

                    Imports are idempotent. A later file adds parcels if the carrier matches, but
                    never replaces a parcel or restores a cancelled shipment. Numbers that staff
                    corrected or that belong to another parcel are skipped.
                    """)
    @RolesAllowed("CELLAR")
    @HeavyWork(Workload.IMPORT)
    @PostMapping(
            path = "/api/shipments/imports",
            consumes = MediaType.APPLICATION_OCTET_STREAM_VALUE)
    ImportedShipments importFile(
            Caller caller,
            @RequestParam(required = false) @Nullable @Size(max = NewShipment.TEXT_MAX)
                    String carrier,
            ColumnChoice choice,
            @RequestBody byte[] file) {
        var mapped = choices.read(TrackingFile.LAYOUT, choices.open(file, choice), choice);
        var rows = TrackingFile.parcels(mapped, carrier == null ? "" : carrier.strip(), today());
        choices.save(mapped);
        var orderIdsByKey =
                list.findIdsByIdOrNumber(
                        rows.stream().map(TrackingFile.Row::orderKey).collect(Collectors.toSet()));
        List<ImportedParcel> results = new ArrayList<>();
        Map<Consignment, List<TrackingFile.Row>> consignments = new LinkedHashMap<>();
        for (var row : rows) {
            var matching = orderIdsByKey.getOrDefault(row.orderKey(), List.of());
            var error = validationErrorOf(row, matching);
            var id = matching.size() == 1 ? matching.getFirst() : null;
            if (error == null) {
                consignments
                        .computeIfAbsent(
                                new Consignment(matching.getFirst(), row.carrier()),
                                _ -> new ArrayList<>())
                        .add(row);
            } else {
                results.add(ImportedParcel.of(row, error, null, id, null));
            }
        }
        orderChanges.changeAll(
                consignments.keySet().stream()
                        .map(Consignment::orderId)
                        .collect(Collectors.toSet()),
                batch -> results.addAll(ship(batch, consignments)));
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
        return new ImportedShipments(shipped, results, mapped.columnsSkipped());
    }

    private static @Nullable Result validationErrorOf(
            TrackingFile.Row row, List<OrderId> matching) {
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

    /// If the file gives one number to orders for different places, none of them is shipped.
    private List<ImportedParcel> ship(
            OrderBatch batch, Map<Consignment, List<TrackingFile.Row>> consignments) {
        var duplicateTrackingNumberDetector =
                new DuplicateTrackingNumberDetector(
                        list,
                        numbersIn(consignments.values().stream().flatMap(List::stream).toList()),
                        clock.instant());
        consignments.forEach((it, rows) ->
                duplicateTrackingNumberDetector.add(
                        batch.get(it.orderId()).order(), numbersIn(rows)));
        List<ImportedParcel> results = new ArrayList<>();
        consignments.forEach((it, rows) -> {
            var locked = batch.get(it.orderId());
            var result =
                    ship(locked, it.carrier(), numbersIn(rows), duplicateTrackingNumberDetector);
            var delivery =
                    result == Result.SHIPPED || result == Result.UNCHANGED
                            ? deliver(locked, rows)
                            : null;
            rows.forEach(row ->
                    results.add(
                            ImportedParcel.of(
                                    row, result, delivery, it.orderId(), locked.order().status())));
        });
        return results;
    }

    /// The withdrawal period starts with the last parcel (Directive 2011/83/EU, article 9(2)(b)).
    ///
    /// @return null if no row has a day of delivery
    private @Nullable DeliveryResult deliver(LockedOrder locked, List<TrackingFile.Row> rows) {
        var dated = rows.stream().filter(it -> !it.deliveredOn().isEmpty()).toList();
        var handover = locked.order().handover();
        var shipment = handover.shipment();
        if (dated.isEmpty() || shipment == null) {
            return null;
        }
        var zone = settings.get().law().zone();
        var days = dated.stream().flatMap(it -> Stream.ofNullable(it.deliveryDay())).toList();
        if (days.size() < dated.size()) {
            return DeliveryResult.INVALID_DAY;
        }
        if (!shipment.trackingNumbers().stream().allMatch(it -> isAmong(numbersIn(dated), it))) {
            return DeliveryResult.PARCELS_MISSING;
        }
        var day = Collections.max(days);
        var recorded = handover.receivedAt();
        if (recorded != null) {
            return day.equals(LocalDate.ofInstant(recorded, zone))
                    ? DeliveryResult.DELIVERED
                    : DeliveryResult.OTHER_DAY;
        }
        return locked.box().deliverOn(day) instanceof Outcome.Done
                ? DeliveryResult.DELIVERED
                : DeliveryResult.INVALID_DAY;
    }

    private static List<String> numbersIn(List<TrackingFile.Row> rows) {
        return rows.stream().map(TrackingFile.Row::trackingNumber).distinct().toList();
    }

    /// A file adds parcels to those that an order has. It never replaces a parcel or restores a
    /// number that staff have withdrawn, because the file may be an old one.
    private Result ship(
            LockedOrder locked,
            String carrier,
            List<String> numbers,
            DuplicateTrackingNumberDetector duplicateTrackingNumberDetector) {
        var order = locked.order();
        if (duties.barsCallerFrom(order.customerId())) {
            return Result.OWN_ORDER;
        }
        var before = order.handover().shipment();
        var existing = before == null ? List.<String>of() : before.trackingNumbers();
        var added = numbers.stream().filter(it -> !isAmong(existing, it)).toList();
        if (added.isEmpty()) {
            return Result.UNCHANGED;
        }
        if (before != null && !carriers.areSame(before.carrier(), carrier)) {
            return Result.SHIPPED_OTHERWISE;
        }
        if (added.stream().anyMatch(it -> isAmong(order.handover().withdrawnNumbers(), it))) {
            return Result.WITHDRAWN;
        }
        if (existing.size() + added.size() > NewShipment.PARCELS_MAX) {
            return Result.TOO_MANY_PARCELS;
        }
        if (duplicateTrackingNumberDetector.findConflict(order, added).isPresent()) {
            return Result.NUMBER_IN_USE;
        }
        var all = Stream.concat(existing.stream(), added.stream()).toList();
        return resultOf(
                locked, carriers.shipment(before == null ? carrier : before.carrier(), all));
    }

    private static boolean isAmong(List<String> numbers, String number) {
        return numbers.stream()
                .map(TrackingNumbers::normalize)
                .anyMatch(TrackingNumbers.normalize(number)::equals);
    }

    private static Result resultOf(LockedOrder locked, Shipment shipment) {
        if (!(locked.box().ship(shipment) instanceof Outcome.Refused(var refusal))) {
            return Result.SHIPPED;
        }
        return switch (refusal.obstacle()) {
            case WRONG_STATUS, REFUNDED -> Result.WRONG_STATUS;
            case ORDER_ON_HOLD, REPLACEMENT_NOT_PAID_FOR -> Result.ON_HOLD;
            case SHIPPING_STOPPED -> Result.SHIPPING_STOPPED;
            case NOT_FOR_DELIVERY -> Result.PICKUP;
            case ADDRESS_CHANGED -> Result.ADDRESS_CHANGED;
            case BOX_NOT_PACKED -> Result.BOX_NOT_PACKED;
            case CONTENTS_CHANGED -> Result.CONTENTS_CHANGED;
            default ->
                    throw new IllegalStateException(
                            refusal.obstacle()
                                    + " cannot block the shipment of "
                                    + locked.order().id());
        };
    }

    private record Consignment(OrderId orderId, String carrier) {}

    /// The result of a tracking number import.
    ///
    /// @param shipped the number of orders shipped; each customer is notified by email
    /// @param rows the result for each row
    /// @param columnsSkipped the headings of the ignored columns
    record ImportedShipments(
            long shipped, List<ImportedParcel> rows, List<String> columnsSkipped) {}

    /// The result for one row of a tracking number import.
    ///
    /// @param row the row number
    /// @param order the order reference as it appears in the file
    /// @param trackingNumber the row's tracking number
    /// @param result the outcome: `SHIPPED`, `UNCHANGED`, or the reason the row was skipped
    /// @param delivery the outcome for the order's day of delivery; absent if the file has none, or
    ///   the row was skipped
    /// @param orderId the matched order's ID
    /// @param orderStatus the current order status
    record ImportedParcel(
            int row,
            String order,
            String trackingNumber,
            Result result,
            @Nullable DeliveryResult delivery,
            @Nullable OrderId orderId,
            @Nullable OrderStatus orderStatus) {

        static ImportedParcel of(
                TrackingFile.Row row,
                Result result,
                @Nullable DeliveryResult delivery,
                @Nullable OrderId id,
                @Nullable OrderStatus status) {
            return new ImportedParcel(
                    row.number(), row.order(), row.trackingNumber(), result, delivery, id, status);
        }
    }

    enum DeliveryResult {
        DELIVERED,
        /// The day is unreadable, in the future, or before the order was placed.
        INVALID_DAY,
        /// The file has no day of delivery for another parcel of the order.
        PARCELS_MISSING,
        /// The order was marked as delivered on another day, which a file never replaces.
        OTHER_DAY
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
        /// The order was shipped with another carrier.
        SHIPPED_OTHERWISE,
        /// Staff have withdrawn or corrected a shipment with this number.
        WITHDRAWN,
        /// An order for another customer or address has this number.
        NUMBER_IN_USE,
        BOX_NOT_PACKED,
        WRONG_STATUS,
        ON_HOLD,
        PICKUP,
        ADDRESS_CHANGED,
        CONTENTS_CHANGED,
        /// Shipping is suspended until the audit after a data loss has run.
        SHIPPING_STOPPED,
        /// Only administrators may ship their own orders.
        OWN_ORDER
    }
}
