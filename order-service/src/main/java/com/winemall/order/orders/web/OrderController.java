package com.winemall.order.orders.web;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.order.orders.OrderWatchers;
import com.winemall.order.orders.Orders;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.OrderStatus;
import com.winemall.order.shop.OpeningGate;
import com.winemall.starter.security.AccessRules;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/orders")
class OrderController {

    private final NewOrders newOrders;
    private final OpeningGate opening;
    private final Orders orders;
    private final OrderWatchers watchers;

    OrderController(
            NewOrders newOrders, OpeningGate opening, Orders orders, OrderWatchers watchers) {
        this.newOrders = newOrders;
        this.opening = opening;
        this.orders = orders;
        this.watchers = watchers;
    }

    /// Accepts an order. The saga then decides in the background; with `Prefer: wait` the answer
    /// waits for its decision.
    @Operation(
            summary = "Place an order",
            description =
                    """
                    The answer has the order, which is `PENDING` while the saga decides, and its
                    `Location`. With the header `Prefer: wait=5`, the call waits that many seconds
                    for the decision, at most 30. An order has 1 to 20 lines, each with a quantity
                    of 1 to 999.

                    `whenOutOfStock` is `CANCEL` (the default) or `RESERVE`, which makes the order a
                    backorder, allows only one line, and needs a confirmed e-mail address. The
                    coupon of a backorder is checked at once, and is redeemed when the order is
                    served if it is still valid then.

                    `fulfilment` is `{type:"PICKUP",storeId}` or `{type:"DELIVERY",address,note}`;
                    without it, staff decide. The country defaults to the shop's, and `note` is for
                    the courier. `postalCode` is required in countries that have postal codes, has
                    to have their format, and is stored as they write it. `phone` has to be a valid
                    number as dialled in that country or in the shop's.

                    `termsVersion` has to be one of the `versions` of `GET /api/shop/terms`, here
                    and at the payment. Without it, the order stores the version that is in force.
                    An order of a sale or by staff gets its version when its payment begins or a
                    payment method is chosen. If `GET /api/shop` has an `ageToConfirm`, ask the
                    buyer to confirm that age, and send it as `confirmedAge` (18 to 25) here or with
                    the payment session. The order keeps the first one, and no call is refused for
                    lacking it.

                    - `RESERVATION_LIMIT_REACHED` has `max` and `reserved`: the customer would have
                      more bottles or cases of a wine on backorder than the shop allows, which is 12
                      by default.
                    - `UNPAID_LIMIT_REACHED` has `unpaid` and `limit`, both in bottles.
                    - `ORDERING_PAUSED` has `until`, and follows several orders that ended unpaid.
                    - `FULFILMENT_NOT_POSSIBLE` means that the shop does not offer that fulfilment.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({
        "403 ADULT_CHECK_REQUIRED",
        "403 EMAIL_NOT_CONFIRMED",
        "409 COUNTRY_NOT_SERVED",
        "409 FULFILMENT_NOT_POSSIBLE",
        "409 ORDERING_PAUSED",
        "409 RESERVATION_LIMIT_REACHED",
        "409 SHOP_CLOSED",
        "409 SHOP_NOT_OPEN",
        "409 UNPAID_LIMIT_REACHED",
        "503 SELLING_STOPPED"
    })
    @PostMapping
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "202",
            content = @Content(schema = @Schema(implementation = OrderView.class)))
    ResponseEntity<?> place(
            Caller caller,
            HttpServletRequest request,
            @RequestHeader(name = "Prefer", required = false) @Nullable String prefer,
            @Valid @RequestBody NewOrder body) {
        opening.requireOpenFor(caller);
        body.requireOneLineToBackorder();
        if (body.whenOutOfStock() == WhenOutOfStock.BACKORDER) {
            caller.requireConfirmedEmail();
        }
        var order = newOrders.of(body, caller.id(), null);
        var timeout = Preference.wait(prefer);
        try (var watch = watchers.watch(order.id())) {
            var accepted = accepted(order, null);
            var earlier = newOrders.placeOnce(caller, request, body, order, accepted);
            if (earlier != null) {
                return timeout == null ? earlier : awaitDecision(earlier, timeout);
            }
            return timeout == null ? accepted : accepted(watch.await(timeout, order), timeout);
        }
    }

    private static ResponseEntity<OrderView> accepted(Order order, @Nullable Duration timeout) {
        var answer = ResponseEntity.accepted().location(URI.create("/api/orders/" + order.id()));
        if (timeout != null) {
            answer.header("Preference-Applied", "wait=" + timeout.toSeconds());
        }
        return answer.body(OrderView.of(order));
    }

    /// A repeated request with `Prefer: wait` also waits for the saga's decision.
    private ResponseEntity<?> awaitDecision(ResponseEntity<?> earlier, Duration timeout) {
        var location = Objects.requireNonNull(earlier.getHeaders().getLocation()).getPath();
        var id = new OrderId(UUID.fromString(location.substring(location.lastIndexOf('/') + 1)));
        try (var watch = watchers.watch(id)) {
            var order = orders.find(id).orElseThrow();
            return accepted(
                    order.status() == OrderStatus.PENDING ? watch.await(timeout, order) : order,
                    timeout);
        }
    }

    @RolesAllowed("CUSTOMER")
    @GetMapping
    PageOf<OrderView> own(
            Caller caller,
            @RequestParam(required = false) @Nullable OrderStatus status,
            @Valid Paging paging) {
        var after = paging.after() == null ? null : new OrderId(paging.after());
        var page = orders.of(caller.id(), status, after, paging.offset(), paging.size());
        return PageOf.of(page, paging, () -> orders.count(caller.id(), status)).map(OrderView::of);
    }

    @Operation(
            summary = "Get an order",
            description =
                    """
                    A customer can read only their own orders. `docs/http-api.md` explains the
                    statuses.

                    - Until stock is reserved, the lines have no names, and their prices are 0.
                      `name` and `nameKo` are the wine's `title` and `titleKo` at that moment.
                    - If a wine is sold in cases, its line has `packSize`, which is the number of
                      bottles in a case. Its `quantity` and `unitPrice` then refer to whole cases.
                    - `shownPrice` is the unit price that the customer saw, and is present only if
                      the price has risen. A line's `discount` is its share of the coupon's
                      discount.
                    - Cancelled and refunded bottles are removed from `lines`, and `total` is the
                      cost of the remaining ones. Once that has happened to a paid bottle, `bought`
                      lists the `quantity` that was paid for of each wine, and how much of it was
                      `refunded`. An order that has ended keeps its last `lines`.
                    - An order that has left the shop keeps its status when all its bottles or all
                      its money are refunded, and gets `refunded: true`.
                    - With a `hold`, the order is not sent or handed over.
                    - Only the order's customer sees `pickupCode`. `postalCode` is empty if the
                      address has no postal code.
                    - An order has `directPayment` once an offline payment is chosen. Only staff get
                      its `entries`, and `inDoubt: true` while the audit names the order.
                    """)
    @RolesAllowed(AccessRules.ANY_TOKEN)
    @ProblemCodes("404 ORDER_NOT_FOUND")
    @GetMapping("/{id}")
    OrderView one(Caller caller, @PathVariable UUID id) {
        return OrderView.of(OrderAccess.asCustomerOrStaff(orders, caller, id), caller);
    }
}
