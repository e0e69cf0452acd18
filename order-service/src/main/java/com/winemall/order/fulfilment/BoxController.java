package com.winemall.order.fulfilment;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.core.actions.ActionRules;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.rules.FulfilmentRules.Outcome;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.orders.core.rules.OrderBatch;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.orders.web.CustomerAction;
import com.winemall.order.orders.web.FulfilmentResponseMapper;
import com.winemall.order.orders.web.OrderAccess;
import com.winemall.order.orders.web.OrderView;
import com.winemall.order.orders.web.OrderViewAssembler;
import com.winemall.starter.security.AccessRules;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.input.StrictBody;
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

    private final OrderChangeService orderChanges;
    private final OrderRepository orders;
    private final OrderViewAssembler views;

    BoxController(
            OrderChangeService orderChanges, OrderRepository orders, OrderViewAssembler views) {
        this.orderChanges = orderChanges;
        this.orders = orders;
        this.views = views;
    }

    /// @param id the unpaid order's ID
    @Operation(
            summary = "Add an order to a box",
            description =
                    """
                    Combines the caller's unpaid order with their paid order `orderId` for shipping.
                    The unpaid order takes the paid order's address, and both get that order's ID as
                    `boxId`. Delivery is priced per box: the added order pays only the increase, and
                    if its payment qualifies the box for free delivery, the earlier delivery charge
                    is refunded. `PUT /api/orders/{id}/fulfilment` removes the order from the box.

                    Address changes, packing, shipment and delivery then apply to the whole box. The
                    customer cannot cancel the original order while an added order is paid.

                    - `BOX_CLOSED`: the paid order is not awaiting shipment, was not priced for its
                      current zone, has `sentToCellarAt`, or is on hold or itself an added order.
                    - `COUNTRY_NOT_SERVED`: the shop no longer delivers to the address.
                    - `FULFILMENT_NOT_POSSIBLE`: the remaining total would be too small to charge.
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
                orderChanges.changeAndGet(
                        Set.copyOf(List.of(added, first)),
                        batch -> add(batch, caller, added, first));
        return views.of(caller, FulfilmentResponseMapper.orderOrThrow(id, outcome));
    }

    private static Optional<Outcome> add(
            OrderBatch batch, Caller caller, OrderId added, OrderId first) {
        return batch.find(added)
                .filter(it -> it.order().customerId().equals(caller.id()))
                .map(it ->
                        batch.find(first)
                                .map(LockedOrder::order)
                                .map(it.box()::addTo)
                                .orElseGet(Outcome.UnknownBox::new));
    }

    /// @param id the order ID
    @Operation(
            summary = "Retrieve an order's box",
            description =
                    """
                    Returns the other orders in the box. Available to the order's customer and to
                    staff. A box is `full` at ten orders, including ended ones, and then accepts no
                    more.
                    """)
    @RolesAllowed(AccessRules.ANY_TOKEN)
    @ProblemCodes("404 ORDER_NOT_FOUND")
    @GetMapping
    Box find(Caller caller, @PathVariable UUID id) {
        var order = OrderAccess.asCustomerOrStaff(orders, caller, id);
        var boxId = order.handover().boxId();
        var all = boxId == null ? List.<Order>of() : orders.inBoxes(Set.of(boxId));
        var others =
                all.stream()
                        .filter(it -> !it.id().equals(order.id()) && !it.status().isEnded())
                        .toList();
        var shown = views.inBoxWith(caller, order, others);
        var together =
                others.stream().filter(order.dispatch()::travelsWith).map(Order::id).toList();
        return new Box(
                shown.stream().filter(it -> together.contains(it.id())).toList(),
                shown.stream().filter(it -> !together.contains(it.id())).toList(),
                all.size() >= ActionRules.ORDERS_IN_BOX_MAX);
    }

    /// A request to ship an order together with a paid order.
    ///
    /// @param orderId the paid order's ID
    record BoxChoice(@NotNull UUID orderId) implements StrictBody {}

    /// The other orders in a box (a combined shipment).
    ///
    /// @param together the orders that ship in the same parcel
    /// @param apart the orders that are unpaid, on hold or were shipped separately
    /// @param full whether the box has reached its order limit, counting ended orders
    record Box(List<OrderView> together, List<OrderView> apart, boolean full) {}
}
