package com.winemall.order.fulfilment;

import static com.winemall.order.fulfilment.FulfilmentAnswers.done;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderBatches;
import com.winemall.order.orders.OrderList;
import com.winemall.order.orders.core.LockedOrder;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.OrderSettings;
import com.winemall.order.orders.core.fulfilment.FulfilmentRules.Outcome;
import com.winemall.order.orders.web.NoStaffDecision;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.order.orders.web.OrderView;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.StrictBody;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Size;
import java.time.Clock;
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
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/// Lets staff pack an order, and record its way with a carrier.
@RestController
@Tag(name = "Fulfilment")
class ShippingController {

    private final OrderBatches batches;
    private final Supplier<OrderSettings> settings;
    private final Carriers carriers;
    private final OrderList list;
    private final Clock clock;

    ShippingController(
            OrderBatches batches,
            Supplier<OrderSettings> settings,
            Carriers carriers,
            OrderList list,
            Clock clock) {
        this.batches = batches;
        this.settings = settings;
        this.carriers = carriers;
        this.list = list;
        this.clock = clock;
    }

    /// The answer has the address for the label. The address cannot change while the order is
    /// packed. This call also confirms changed contents, for any order in the shop.
    @Operation(
            summary = "Mark an order as packed",
            description =
                    """
                    The order gets `packedAt`, after which its address cannot change. The call also
                    confirms changed contents, even of an order for pick-up.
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
    OrderView pack(@PathVariable UUID id) {
        return byStaff(id, it -> it.box().pack());
    }

    @Operation(
            summary = "Mark an order as not packed",
            description = "The order loses `packedAt`, so its address can change again.")
    @RolesAllowed("CELLAR")
    @NoStaffDecision
    @ProblemCodes({"403 OWN_ORDER", "404 ORDER_NOT_FOUND", "409 WRONG_STATUS"})
    @DeleteMapping("/api/orders/{id}/packing")
    OrderView unpack(@PathVariable UUID id) {
        return byStaff(id, it -> it.box().unpack());
    }

    /// The names of the carriers in the shop's country whose parcels get a link.
    @Operation(
            summary = "List the carriers whose parcels can be tracked",
            description = "The parcels of these carriers get a `trackingUrl`.")
    @RolesAllowed("CELLAR")
    @GetMapping("/api/carriers")
    List<String> carriers() {
        return carriers.namesIn(settings.get().law().country());
    }

    /// A second request with other details corrects the shipment, or adds parcels.
    @Operation(
            summary = "Record or correct the shipment of an order",
            description =
                    """
                    Each tracking number stands for one parcel. If one field contains several
                    numbers of at least nine characters, it is split into those numbers. Until the
                    order is delivered or refunded, another call with all numbers corrects the
                    shipment or adds parcels, and sends a new mail. Shipping a box takes unpaid
                    orders out of it, and they get their own delivery costs again.

                    - `ADDRESS_CHANGED` means that the address was changed after the payment, and
                      the order is not packed.
                    - `CONTENTS_CHANGED` means that bottles were cancelled or refunded after the
                      payment, and the order was not packed since.
                    - `BOX_NOT_PACKED` is the answer for a box until it is packed, and while one of
                      its orders is `PAYING`.
                    - `REPLACEMENT_NOT_PAID_FOR` is the answer for a replacement of bottles that
                      were refunded since, or whose payment is disputed.
                    - `TRACKING_NUMBER_IN_USE` needs `refuseUsedNumbers: true`. It has the `orderId`
                      of an order for another customer or address that was sent under one of the
                      numbers within 90 days.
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
        return byStaff(
                id,
                it -> {
                    if (Boolean.TRUE.equals(body.refuseUsedNumbers())) {
                        requireUnused(it.order(), shipment.trackingNumbers());
                    }
                    return it.box().ship(shipment);
                });
    }

    private void requireUnused(Order order, List<String> numbers) {
        var other =
                new UsedNumbers(list, numbers, clock.instant())
                        .otherThan(order, numbers)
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

    @Operation(
            summary = "Withdraw a shipment that did not leave",
            description =
                    """
                    This is possible until the order is delivered or refunded. The order is
                    `PREPARING` again.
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
        return byStaff(id, it -> it.box().withdrawShipment());
    }

    @Operation(
            summary = "Record that an order has arrived",
            description =
                    """
                    The order has to be `SHIPPING`, and becomes `DELIVERED`. Its time for
                    withdrawals begins.
                    """)
    @RolesAllowed("CELLAR")
    @NoStaffDecision
    @ProblemCodes({"403 OWN_ORDER", "404 ORDER_NOT_FOUND", "409 WRONG_STATUS"})
    @PostMapping("/api/orders/{id}/delivery")
    OrderView deliver(@PathVariable UUID id) {
        return byStaff(id, it -> it.box().deliver());
    }

    @Operation(
            summary = "Withdraw the delivery of an order that has not arrived",
            description =
                    """
                    This undoes a step that was recorded by mistake. The order is `SHIPPING` again.
                    """)
    @RolesAllowed("CELLAR")
    @NoStaffDecision
    @ProblemCodes({"403 OWN_ORDER", "404 ORDER_NOT_FOUND", "409 WRONG_STATUS"})
    @DeleteMapping("/api/orders/{id}/delivery")
    OrderView withdrawDelivery(@PathVariable UUID id) {
        return byStaff(id, it -> it.box().withdrawDelivery());
    }

    private OrderView byStaff(UUID id, Function<LockedOrder, Outcome> rule) {
        return OrderView.forStaff(done(id, batches.change(new OrderId(id), rule)));
    }

    /// @param moreTrackingNumbers of the parcels after the first
    /// @param refuseUsedNumbers true to refuse a number under which an order for another customer
    ///   or address was sent
    record NewShipment(
            @NotBlank @Size(max = NewShipment.TEXT_MAX) String carrier,
            @NotBlank @Size(max = NewShipment.TEXT_MAX) String trackingNumber,
            @Nullable @Size(max = NewShipment.PARCELS_MAX - 1)
                    List<@NotBlank @Size(max = NewShipment.TEXT_MAX) String> moreTrackingNumbers,
            @Nullable Boolean refuseUsedNumbers)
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
