package com.winemall.order.orders.placement;

import static com.winemall.order.orders.web.FulfilmentResponseMapper.orderOrThrow;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.orders.web.NoStaffDecision;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.order.orders.web.OrderView;
import com.winemall.order.orders.web.OrderViewAssembler;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import java.net.URI;
import java.util.Objects;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/// Lets staff read the orders of one customer, and place an order for a customer who calls.
@RestController
class CustomerOrderController {

    private final NewOrderService newOrders;
    private final OrderRepository orders;
    private final StaffOrderFactory staffOrders;
    private final OrderChangeService orderChanges;
    private final OrderViewAssembler views;

    CustomerOrderController(
            NewOrderService newOrders,
            OrderRepository orders,
            StaffOrderFactory staffOrders,
            OrderChangeService orderChanges,
            OrderViewAssembler views) {
        this.newOrders = newOrders;
        this.orders = orders;
        this.staffOrders = staffOrders;
        this.orderChanges = orderChanges;
        this.views = views;
    }

    /// @param id the customer ID
    @Operation(
            summary = "List a customer's orders",
            description = "Returns the customer's orders, newest first.")
    @RolesAllowed("SUPPORT")
    @GetMapping("/api/customers/{id}/orders")
    PageOf<OrderView> list(Caller staff, @PathVariable UUID id, @Valid Paging paging) {
        var customer = new CustomerId(id);
        var after = paging.after() == null ? null : new OrderId(paging.after());
        var page = orders.of(customer, null, after, paging.offset(), paging.size());
        return PageOf.of(
                views.listForStaff(staff, page), paging, () -> orders.count(customer, null));
    }

    /// @param id the customer ID
    @Operation(
            summary = "Place an order for a customer",
            description =
                    """
                    Places an order on a customer's behalf, such as a phone order. Works like `POST
                    /api/orders`, without `termsVersion`, `confirmedAge` and `Prefer`. The customer
                    is notified by email, and accepts the terms by paying. The order records the
                    staff member in `placedBy`, and has the same payment window as a filled
                    backorder. `EMAIL_NOT_CONFIRMED` and `ADULT_CHECK_REQUIRED` refer to the
                    customer. An imported customer need not have confirmed the address.
                    """)
    @RolesAllowed("SUPPORT")
    @ProblemCodes({
        "403 ADULT_CHECK_REQUIRED",
        "403 EMAIL_NOT_CONFIRMED",
        "403 OWN_ORDER",
        "404 CUSTOMER_NOT_FOUND",
        "409 COUNTRY_NOT_SERVED",
        "409 FULFILMENT_NOT_POSSIBLE",
        "409 ORDERING_PAUSED",
        "409 BACKORDER_LIMIT_REACHED",
        "409 SHOP_ON_HOLIDAY",
        "409 UNPAID_LIMIT_REACHED",
        "409 WINE_REQUIRED",
        "503 SELLING_STOPPED"
    })
    @PostMapping("/api/customers/{id}/orders")
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "202",
            content = @Content(schema = @Schema(implementation = OrderView.class)))
    ResponseEntity<?> place(
            Caller staff,
            HttpServletRequest request,
            @PathVariable UUID id,
            @Valid @RequestBody NewOrder body) {
        var user = staffOrders.findCustomer(new CustomerId(id), request, body);
        if (!user.belongsToAddress()) {
            throw new ProblemException(
                    CommonProblem.EMAIL_NOT_CONFIRMED,
                    "The payment link is sent by email, so the customer must confirm the address first");
        }
        return placeOnce(staff, request, body, staffOrders.buildOrder(staff, user, body));
    }

    /// A guest needs no confirmed address here. They have paid before, and the wines go where that
    /// order goes.
    ///
    /// @param id the ID of a paid order, or of any order in its box
    @Operation(
            summary = "Add wines to a paid order",
            description =
                    """
                    Places an order for the same customer, who may be a guest, as `POST
                    /api/customers/{id}/orders` does. `fulfilment` must be absent. Once it is
                    `NOTPAYED`, the new order is in the paid order's box, as after `PUT
                    /api/orders/{id}/box`. If the box has closed by then, the new order has no
                    `boxId`, and pays for its own delivery to the same address.
                    """)
    @RolesAllowed("SUPPORT")
    @NoStaffDecision
    @ProblemCodes({
        "403 ADULT_CHECK_REQUIRED",
        "403 OWN_ORDER",
        "404 CUSTOMER_NOT_FOUND",
        "404 ORDER_NOT_FOUND",
        "409 BOX_CLOSED",
        "409 COUNTRY_NOT_SERVED",
        "409 FULFILMENT_NOT_POSSIBLE",
        "409 ORDERING_PAUSED",
        "409 BACKORDER_LIMIT_REACHED",
        "409 SHOP_ON_HOLIDAY",
        "409 UNPAID_LIMIT_REACHED",
        "409 WINE_REQUIRED",
        "503 SELLING_STOPPED"
    })
    @PostMapping("/api/orders/{id}/additions")
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "202",
            content = @Content(schema = @Schema(implementation = OrderView.class)))
    ResponseEntity<?> addWines(
            Caller staff,
            HttpServletRequest request,
            @PathVariable UUID id,
            @Valid @RequestBody NewOrder body) {
        body.requireNoFulfilment();
        var paid = orders.find(new OrderId(id)).orElseThrow(() -> OrderProblem.notFound(id));
        var order =
                staffOrders.buildOrder(
                        staff, staffOrders.findCustomer(paid.customerId(), request, body), body);
        var first = Objects.requireNonNullElse(paid.handover().boxId(), paid.id());
        order.requestBoxOf(
                orderOrThrow(id, orderChanges.change(first, it -> it.box().expectAddition())));
        return placeOnce(staff, request, body, order);
    }

    private ResponseEntity<?> placeOnce(
            Caller staff, HttpServletRequest request, NewOrder body, Order order) {
        var accepted =
                ResponseEntity.accepted()
                        .location(URI.create("/api/orders/" + order.id()))
                        .body(views.forStaff(staff, order));
        var replayed = newOrders.placeOnce(staff, request, body, order, accepted);
        return replayed == null ? accepted : replayed;
    }
}
