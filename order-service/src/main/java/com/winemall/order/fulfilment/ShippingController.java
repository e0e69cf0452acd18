package com.winemall.order.fulfilment;

import static com.winemall.order.orders.web.FulfilmentResponseMapper.orderOrThrow;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.rules.FulfilmentRules.Outcome;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.orders.core.rules.OrderSettings;
import com.winemall.order.orders.queries.OrderListRepository;
import com.winemall.order.orders.web.NoStaffDecision;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.order.orders.web.OrderView;
import com.winemall.order.orders.web.OrderViewAssembler;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.input.StrictBody;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Lets staff pack an order, and record its shipment and delivery.
@RestController
@Tag(name = "Fulfilment")
class ShippingController {

    private final OrderChangeService orderChanges;
    private final Supplier<OrderSettings> settings;
    private final Carriers carriers;
    private final OrderListRepository list;
    private final Clock clock;
    private final OrderViewAssembler views;

    ShippingController(
            OrderChangeService orderChanges,
            Supplier<OrderSettings> settings,
            Carriers carriers,
            OrderListRepository list,
            Clock clock,
            OrderViewAssembler views) {
        this.orderChanges = orderChanges;
        this.settings = settings;
        this.carriers = carriers;
        this.list = list;
        this.clock = clock;
        this.views = views;
    }

    /// @param id the order ID
    @Operation(
            summary = "Send an order to the cellar",
            description =
                    """
                    Returns the order for its packing slip. For a paid delivery that is not on hold,
                    sets `sentToCellarAt`, so that its customer can no longer cancel it. Idempotent.
                    """)
    @RolesAllowed({"CELLAR", "SUPPORT"})
    @NoStaffDecision
    @ProblemCodes("404 ORDER_NOT_FOUND")
    @PostMapping("/api/orders/{id}/packing-slip")
    OrderView sendToCellar(Caller caller, @PathVariable UUID id) {
        return orderChanges
                .change(
                        new OrderId(id),
                        _ -> true,
                        it -> {
                            it.box().sendToCellar();
                            return it.order();
                        })
                .map(it -> views.forStaffWithSkus(caller, it))
                .orElseThrow(() -> OrderProblem.notFound(id));
    }

    /// @param id the order ID
    @Operation(
            summary = "Claim an order for a warehouse",
            description =
                    """
                    Sets `sentToCellarAt` on a paid delivery and the orders that ship with it, so that
                    the customer can no longer cancel them, change their address or add to them. Pick
                    the bottles only after this succeeds. Idempotent.
                    """)
    @RolesAllowed("CELLAR")
    @NoStaffDecision
    @ProblemCodes({
        "403 OWN_ORDER",
        "404 ORDER_NOT_FOUND",
        "409 FULFILMENT_MISSING",
        "409 FULFILMENT_NOT_POSSIBLE",
        "409 ORDER_ON_HOLD",
        "409 WRONG_STATUS"
    })
    @PostMapping("/api/orders/{id}/cellar-claim")
    OrderView claim(Caller caller, @PathVariable UUID id) {
        return withSkus(caller, id, it -> it.box().sendToCellar());
    }

    /// @param id the order ID
    @Operation(
            summary = "Mark an order as packed",
            description =
                    """
                    Sets `packedAt` and locks the address, so the address in the response is safe to
                    print on the label. Also acknowledges changed contents, including for pick-up
                    orders.
                    """)
    @RolesAllowed("CELLAR")
    @NoStaffDecision
    @ProblemCodes({
        "403 OWN_ORDER",
        "404 ORDER_NOT_FOUND",
        "409 FULFILMENT_MISSING",
        "409 FULFILMENT_NOT_POSSIBLE",
        "409 ORDER_ON_HOLD",
        "409 WRONG_STATUS"
    })
    @PostMapping("/api/orders/{id}/packing")
    OrderView pack(Caller caller, @PathVariable UUID id) {
        return withSkus(caller, id, it -> it.box().pack());
    }

    private OrderView withSkus(Caller caller, UUID id, Function<LockedOrder, Outcome> rule) {
        var order = orderOrThrow(id, orderChanges.change(new OrderId(id), rule));
        return views.forStaffWithSkus(caller, order);
    }

    /// @param id the order ID
    @Operation(
            summary = "Mark an order as unpacked",
            description = "Clears `packedAt` and `sentToCellarAt`, and unlocks the address.")
    @RolesAllowed("CELLAR")
    @NoStaffDecision
    @ProblemCodes({"403 OWN_ORDER", "404 ORDER_NOT_FOUND", "409 WRONG_STATUS"})
    @DeleteMapping("/api/orders/{id}/packing")
    OrderView unpack(@PathVariable UUID id) {
        return changeAsStaff(id, it -> it.box().unpack());
    }

    /// @param id the order ID
    @Operation(
            summary = "Postpone an order's shipment",
            description =
                    """
                    Sets `postponedUntil` on a delivery that has not shipped, and on the other orders
                    in its box. Until that day, a paid order has the hold `POSTPONED`, and cannot be
                    packed or shipped. An order that is added to the box gets the same day. Switching
                    to pick-up removes it.

                    This takes the orders back from the cellar: it clears `sentToCellarAt`, and their
                    customer can change them again. An order with `packedAt` stays in the cellar until
                    it is unpacked, because its parcel is already made up.
                    """)
    @RolesAllowed({"CELLAR", "SUPPORT"})
    @NoStaffDecision
    @ProblemCodes({
        "403 OWN_ORDER",
        "404 ORDER_NOT_FOUND",
        "409 FULFILMENT_NOT_POSSIBLE",
        "409 WRONG_STATUS"
    })
    @PutMapping("/api/orders/{id}/postponement")
    OrderView postpone(@PathVariable UUID id, @Valid @RequestBody Postponement body) {
        var shop = settings.get();
        var today = shop.dayOf(clock.instant());
        var day = body.shipNotBefore();
        if (!day.isAfter(today) || day.isAfter(today.plusYears(Postponement.YEARS_MAX))) {
            throw ProblemException.invalid(
                    "shipNotBefore",
                    "must be after today, and within " + Postponement.YEARS_MAX + " years");
        }
        var until = day.atStartOfDay(shop.law().zone()).toInstant();
        return changeAsStaff(id, it -> it.box().postpone(until));
    }

    /// @param id the order ID
    @Operation(
            summary = "Remove an order's postponement",
            description = "Lets the order and its box ship at once. Idempotent.")
    @RolesAllowed({"CELLAR", "SUPPORT"})
    @NoStaffDecision
    @ProblemCodes({
        "403 OWN_ORDER",
        "404 ORDER_NOT_FOUND",
        "409 FULFILMENT_NOT_POSSIBLE",
        "409 WRONG_STATUS"
    })
    @DeleteMapping("/api/orders/{id}/postponement")
    OrderView endPostponement(@PathVariable UUID id) {
        return changeAsStaff(id, it -> it.box().postpone(null));
    }

    @Operation(
            summary = "List carriers",
            description =
                    """
                    Returns the carriers in the shop's country whose parcels get a `trackingUrl`.
                    """)
    @RolesAllowed("CELLAR")
    @GetMapping("/api/carriers")
    List<String> listCarriers() {
        return carriers.namesIn(settings.get().law().country());
    }

    /// @param id the order ID
    @Operation(
            summary = "Create or update a shipment",
            description =
                    """
                    Records one parcel per tracking number. A field containing several numbers of at
                    least nine characters is split. Until the order is delivered or refunded, resend
                    the full list to correct the shipment or add parcels; the customer gets a new
                    email. Shipping a box removes its unpaid orders and restores their own delivery
                    costs.

                    - `ADDRESS_CHANGED`: the address changed after payment, and the order is not
                      packed.
                    - `CONTENTS_CHANGED`: items were cancelled or refunded after payment, and the
                      order has not been packed since.
                    - `BOX_NOT_PACKED`: the box is not packed, or one of its orders is `PAYING`.
                    - `REPLACEMENT_NOT_PAID_FOR`: the items being replaced have since been refunded,
                      or their payment is disputed.
                    - `TRACKING_NUMBER_IN_USE` (only with `rejectUsedNumbers: true`): order
                      `orderId`, for another customer or address, used one of the numbers in the
                      last 90 days.
                    """)
    @RolesAllowed("CELLAR")
    @NoStaffDecision
    @ProblemCodes({
        "403 OWN_ORDER",
        "404 ORDER_NOT_FOUND",
        "409 ADDRESS_CHANGED",
        "409 BOX_NOT_PACKED",
        "409 CONTENTS_CHANGED",
        "409 FULFILMENT_NOT_POSSIBLE",
        "409 ORDER_ON_HOLD",
        "409 REPLACEMENT_NOT_PAID_FOR",
        "409 SHIPPING_STOPPED",
        "409 TRACKING_NUMBER_IN_USE",
        "409 WRONG_STATUS"
    })
    @PostMapping("/api/orders/{id}/shipment")
    OrderView ship(@PathVariable UUID id, @Valid @RequestBody NewShipment body) {
        var shipment = carriers.shipment(body.carrier().strip(), body.numbers());
        return changeAsStaff(
                id,
                it -> {
                    if (Boolean.TRUE.equals(body.rejectUsedNumbers())) {
                        requireUnused(it.order(), shipment.trackingNumbers());
                    }
                    return it.box().ship(shipment);
                });
    }

    private void requireUnused(Order order, List<String> numbers) {
        var other =
                new DuplicateTrackingNumberDetector(list, numbers, clock.instant())
                        .findConflict(order, numbers)
                        .orElse(null);
        if (other != null) {
            throw new ProblemException(
                    OrderProblem.TRACKING_NUMBER_IN_USE,
                    "Order "
                            + other.id().number()
                            + " was sent under this number. Compare it with the label",
                    Map.of("orderId", other.id()));
        }
    }

    /// @param id the order ID
    @Operation(
            summary = "Cancel a shipment",
            description =
                    """
                    Reverts an order that was marked as shipped by mistake to `PREPARING`. Allowed
                    until the order is delivered or refunded.
                    """)
    @RolesAllowed("CELLAR")
    @NoStaffDecision
    @ProblemCodes({
        "403 OWN_ORDER",
        "404 ORDER_NOT_FOUND",
        "409 FULFILMENT_NOT_POSSIBLE",
        "409 WRONG_STATUS"
    })
    @DeleteMapping("/api/orders/{id}/shipment")
    OrderView withdraw(@PathVariable UUID id) {
        return changeAsStaff(id, it -> it.box().undoShipment());
    }

    /// @param id the order ID
    /// @param deliveredOn the day of delivery in the shop's time zone; defaults to today
    @Operation(
            summary = "Mark an order as delivered",
            description =
                    """
                    Moves the order from `SHIPPING` to `DELIVERED`. Its return period counts from
                    `deliveredOn`.
                    """)
    @RolesAllowed("CELLAR")
    @NoStaffDecision
    @ProblemCodes({"403 OWN_ORDER", "404 ORDER_NOT_FOUND", "409 WRONG_STATUS"})
    @PostMapping("/api/orders/{id}/delivery")
    OrderView deliver(
            @PathVariable UUID id,
            @RequestParam(required = false) @Nullable LocalDate deliveredOn) {
        return changeAsStaff(
                id,
                it -> deliveredOn == null ? it.box().deliver() : it.box().deliverOn(deliveredOn));
    }

    /// @param id the order ID
    @Operation(
            summary = "Mark an order as not delivered",
            description = "Reverts an order that was marked as delivered by mistake to `SHIPPING`.")
    @RolesAllowed("CELLAR")
    @NoStaffDecision
    @ProblemCodes({"403 OWN_ORDER", "404 ORDER_NOT_FOUND", "409 WRONG_STATUS"})
    @DeleteMapping("/api/orders/{id}/delivery")
    OrderView withdrawDelivery(@PathVariable UUID id) {
        return changeAsStaff(id, it -> it.box().undoDelivery());
    }

    private OrderView changeAsStaff(UUID id, Function<LockedOrder, Outcome> rule) {
        return views.forStaff(
                Caller.current(), orderOrThrow(id, orderChanges.change(new OrderId(id), rule)));
    }

    /// A request to postpone a shipment.
    ///
    /// @param shipNotBefore the first day on which the order may ship, in the shop's time zone;
    ///   from tomorrow to three years ahead
    record Postponement(@NotNull LocalDate shipNotBefore) implements StrictBody {

        static final int YEARS_MAX = 3;
    }

    /// A request to create or correct a shipment.
    ///
    /// @param carrier the carrier name
    /// @param trackingNumber the first parcel's tracking number
    /// @param moreTrackingNumbers the tracking numbers of additional parcels
    /// @param rejectUsedNumbers true to reject a tracking number already used for another customer
    ///   or address
    record NewShipment(
            @NotBlank @Size(max = NewShipment.TEXT_MAX) String carrier,
            @NotBlank @Size(max = NewShipment.TEXT_MAX) String trackingNumber,
            @Nullable @Size(max = NewShipment.PARCELS_MAX - 1)
                    List<@NotBlank @Size(max = NewShipment.TEXT_MAX) String> moreTrackingNumbers,
            @Nullable Boolean rejectUsedNumbers)
            implements StrictBody {

        static final int TEXT_MAX = 100;
        static final int PARCELS_MAX = 50;

        /// A field may have several numbers. A label that was scanned twice counts once.
        List<String> numbers() {
            return Stream.concat(
                            Stream.of(trackingNumber),
                            Stream.ofNullable(moreTrackingNumbers).flatMap(List::stream))
                    .flatMap(it -> TrackingNumbers.split(it).stream())
                    .distinct()
                    .toList();
        }
    }
}
