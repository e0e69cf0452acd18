package com.winemall.order.fulfilment;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderBatches;
import com.winemall.order.orders.Orders;
import com.winemall.order.orders.core.LockedOrder;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.OrderBatch;
import com.winemall.order.orders.core.fulfilment.BoxRules;
import com.winemall.order.orders.core.fulfilment.FulfilmentRules.Outcome;
import com.winemall.order.orders.web.CustomerAction;
import com.winemall.order.orders.web.OrderAccess;
import com.winemall.order.orders.web.OrderView;
import com.winemall.starter.security.AccessRules;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.StrictBody;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/// Orders that travel in one box.
@Tag(name = "Fulfilment")
@RestController
@RequestMapping("/api/orders/{id}/box")
class BoxController {

    private final OrderBatches batches;
    private final Orders orders;

    BoxController(OrderBatches batches, Orders orders) {
        this.batches = batches;
        this.orders = orders;
    }

    /// The order gets the other order's address, and pays only what it adds to the delivery.
    @Operation(
            summary = "Add an unpaid order to a paid one that is not packed yet",
            description =
                    """
                    Both orders belong to the caller. The unpaid order gets the address of the paid
                    order `orderId`, and both have that id as their `boxId`. Delivery is priced for
                    the whole box: the added order pays only an increase, and if its payment makes
                    the box free, the delivery that was paid is refunded.
                    `PUT /api/orders/{id}/fulfilment` takes it out again.

                    The answer is `BOX_CLOSED` unless the other order is to be sent, was priced for
                    delivery to its present zone, and is neither packed, on hold nor itself added.
                    It is `COUNTRY_NOT_SERVED` if the shop no longer delivers there, and
                    `FULFILMENT_NOT_POSSIBLE` if too little would be left to pay.

                    The address, packing, shipment and delivery of one order then apply to the whole
                    box. While an added order is paid, the customer cannot cancel the order to which
                    it was added.
                    """)
    @RolesAllowed("CUSTOMER")
    @CustomerAction
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "404 ORDER_NOT_FOUND",
        "409 BOX_CLOSED",
        "409 COUNTRY_NOT_SERVED",
        "409 FULFILMENT_NOT_POSSIBLE",
        "409 WRONG_STATUS"
    })
    @PutMapping
    OrderView add(Caller caller, @PathVariable UUID id, @Valid @RequestBody BoxChoice body) {
        var added = new OrderId(id);
        var first = new OrderId(body.orderId());
        var outcome =
                batches.changeAndGet(
                        Set.copyOf(List.of(added, first)),
                        batch -> add(batch, caller, added, first));
        return OrderView.of(FulfilmentAnswers.done(id, outcome));
    }

    private static Optional<Outcome> add(
            OrderBatch batch, Caller caller, OrderId added, OrderId first) {
        return batch.find(added)
                .filter(it -> it.order().customerId().equals(caller.id()))
                .map(it ->
                        batch.find(first)
                                .map(LockedOrder::order)
                                .map(it.box()::addTo)
                                .orElseGet(Outcome.BoxClosed::new));
    }

    @Operation(
            summary = "List the other orders in an order's box",
            description =
                    """
                    The order's customer and staff can read them. The orders in `apart` are unpaid,
                    on hold, or were sent at another time. A box is `full` with ten orders,
                    including those that have ended, and nothing can then be added to it.
                    """)
    @RolesAllowed(AccessRules.ANY_TOKEN)
    @ProblemCodes("404 ORDER_NOT_FOUND")
    @GetMapping
    Box find(Caller caller, @PathVariable UUID id) {
        var order = OrderAccess.asCustomerOrStaff(orders, caller, id);
        var boxId = order.handover().boxId();
        var all = boxId == null ? List.<Order>of() : orders.inBox(boxId);
        var others =
                all.stream()
                        .filter(it -> !it.id().equals(order.id()) && !it.status().isEnded())
                        .toList();
        return new Box(
                others.stream()
                        .filter(order.handover()::travelsWith)
                        .map(it -> OrderView.of(it, caller))
                        .toList(),
                others.stream()
                        .filter(it -> !order.handover().travelsWith(it))
                        .map(it -> OrderView.of(it, caller))
                        .toList(),
                all.size() >= BoxRules.ORDERS_MAX);
    }

    /// @param orderId of the paid order
    record BoxChoice(@NotNull UUID orderId) implements StrictBody {}

    /// @param together the orders that are in the same parcel, or are to go into it
    /// @param apart the orders that are not paid yet, are on hold, or were sent at another time
    /// @param full whether the box has as many orders as it can take, including those that ended
    record Box(List<OrderView> together, List<OrderView> apart, boolean full) {}
}
