package com.winemall.order.orders.placement;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.order.orders.OrderWatcherRegistry;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.orders.web.NoStaffDecision;
import com.winemall.order.orders.web.OrderAccess;
import com.winemall.order.orders.web.OrderView;
import com.winemall.order.orders.web.OrderViewAssembler;
import com.winemall.order.shop.ShopOpenGate;
import com.winemall.starter.involvement.NoStaffInvolvement;
import com.winemall.starter.security.AccessRules;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.SafeToRepeat;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// The order endpoints. Placing an order starts its saga asynchronously. A client can wait for the
/// saga's outcome (stock reserved, backordered or rejected) with `Prefer: wait` (RFC 7240), and
/// retry safely with an `Idempotency-Key`.
@RestController
@RequestMapping("/api/orders")
class OrderController {

    /// A customer without orders.
    private static final CustomerId VISITOR = new CustomerId(new UUID(0, 0));

    private final NewOrderService newOrders;
    private final ShopOpenGate shopOpenGate;
    private final OrderRepository orders;
    private final OrderWatcherRegistry watchers;
    private final OrderViewAssembler views;
    private final NewOrderFactory orderFactory;

    OrderController(
            NewOrderService newOrders,
            ShopOpenGate shopOpenGate,
            OrderRepository orders,
            OrderWatcherRegistry watchers,
            OrderViewAssembler views,
            NewOrderFactory orderFactory) {
        this.newOrders = newOrders;
        this.shopOpenGate = shopOpenGate;
        this.orders = orders;
        this.watchers = watchers;
        this.views = views;
        this.orderFactory = orderFactory;
    }

    /// @param prefer the time to wait for the order's outcome, in seconds, such as `wait=5`; at
    ///   most 30
    @Operation(
            summary = "Place an order",
            description =
                    """
                    Returns the new order and its `Location`. The order is `PENDING` while the saga
                    processes it asynchronously. Send `Prefer: wait=5` to wait up to that many
                    seconds for the outcome (maximum 30).

                    **Items.** An order has 1 to 100 lines of 1 to 999 units each. `whenOutOfStock:
                    "BACKORDER"` allows a backorder, which is limited to one line and requires a
                    confirmed email address. A backorder's coupon is validated immediately, and
                    redeemed when the order is filled if it is still valid.

                    **Fulfilment.** `fulfilment` is `{type:"PICKUP",storeId}` or
                    `{type:"DELIVERY",address,note}`. If it is omitted, staff decide. The country
                    defaults to the shop's. `postalCode` is validated and normalised, and is
                    required unless `GET /api/addresses/rules` says otherwise. `phone` must be valid
                    when dialled from the destination or the shop's country.

                    **Terms.** Here and at payment, `termsVersion` must be one of the `versions`
                    from `GET /api/shop/terms`, and defaults to the current one. Sale orders and
                    orders placed by staff get their version when payment starts or a payment method
                    is selected.

                    **Age.** If `GET /api/shop` returns `ageToConfirm`, ask the buyer to confirm
                    that age, and send it as `confirmedAge` (18 to 25) here or with the payment
                    session. The field is optional, and the order keeps the first value.

                    - `BACKORDER_LIMIT_REACHED` (with `max` and `backordered`): the customer would
                      exceed the backorder limit for the wine, 12 bottles or cases by default.
                    - `UNPAID_LIMIT_REACHED` (with `unpaid`, `limit` and `scarceProductIds`): the
                      scarce wines of this order and the bottles in the customer's unpaid orders and
                      backorders together exceed the limit. A wine is scarce if the customer would
                      have more than half of its available stock unpaid.
                    - `ORDERING_PAUSED` (with `until`): several of the customer's orders ended
                      unpaid.
                    - `NETWORK_LIMIT_REACHED`: the customer's email address is unconfirmed, and such
                      customers at this IP address have too many unpaid or lapsed orders. Confirming
                      the address lifts this limit.
                    - `FULFILMENT_NOT_POSSIBLE`: the shop does not offer the fulfilment method.
                    - `WINE_REQUIRED`: the order has only goods, such as a gift box.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({
        "403 ADULT_CHECK_REQUIRED",
        "403 EMAIL_NOT_CONFIRMED",
        "409 COUNTRY_NOT_SERVED",
        "409 FULFILMENT_NOT_POSSIBLE",
        "409 NETWORK_LIMIT_REACHED",
        "409 ORDERING_PAUSED",
        "409 BACKORDER_LIMIT_REACHED",
        "409 SHOP_ON_HOLIDAY",
        "409 SHOP_NOT_OPEN",
        "409 UNPAID_LIMIT_REACHED",
        "409 WINE_REQUIRED",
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
        shopOpenGate.requireOpenFor(caller);
        body.requireOneLineToBackorder();
        if (body.whenOutOfStock() == WhenOutOfStock.BACKORDER) {
            caller.requireConfirmedEmail();
        }
        var order =
                orderFactory.buildOrder(
                        body, caller.id(), caller.confirmedMailboxHash(), caller.groups(), null);
        var timeout = Preference.wait(prefer);
        try (var watch = watchers.watch(order.id())) {
            var accepted = accepted(caller, order, null);
            var replayed = newOrders.placeOnce(caller, request, body, order, accepted);
            if (replayed != null) {
                return timeout == null ? replayed : awaitOutcome(caller, replayed, timeout);
            }
            return timeout == null
                    ? accepted
                    : accepted(caller, watch.await(timeout, order), timeout);
        }
    }

    @Operation(
            summary = "Check an order against the limits",
            description =
                    """
                    Takes the body of `POST /api/orders`, and returns the problem that a limit on
                    unpaid orders or backorders would cause now, or else 204. It places and
                    reserves nothing. An anonymous caller is checked as a new guest.
                    """)
    @PermitAll
    @SafeToRepeat
    @NoStaffDecision
    @NoStaffInvolvement
    @ProblemCodes({
        "409 BACKORDER_LIMIT_REACHED",
        "409 COUNTRY_NOT_SERVED",
        "409 FULFILMENT_NOT_POSSIBLE",
        "409 NETWORK_LIMIT_REACHED",
        "409 ORDERING_PAUSED",
        "409 UNPAID_LIMIT_REACHED",
        "409 WINE_REQUIRED"
    })
    @PostMapping("/limit-checks")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void checkLimits(
            @Nullable Caller caller,
            HttpServletRequest request,
            @Valid @RequestBody NewOrder body) {
        body.requireOneLineToBackorder();
        var customer = caller == null ? VISITOR : caller.id();
        newOrders.requireWithinLimits(
                caller, request, orderFactory.buildOrder(body, customer, null, List.of(), null));
    }

    private ResponseEntity<OrderView> accepted(
            Caller caller, Order order, @Nullable Duration timeout) {
        var builder = ResponseEntity.accepted().location(URI.create("/api/orders/" + order.id()));
        if (timeout != null) {
            builder.header("Preference-Applied", "wait=" + timeout.toSeconds());
        }
        return builder.body(views.of(caller, order));
    }

    /// A retry with `Prefer: wait` also waits for the saga's outcome.
    private ResponseEntity<?> awaitOutcome(
            Caller caller, ResponseEntity<?> replayed, Duration timeout) {
        var location = Objects.requireNonNull(replayed.getHeaders().getLocation()).getPath();
        var id = new OrderId(UUID.fromString(location.substring(location.lastIndexOf('/') + 1)));
        try (var watch = watchers.watch(id)) {
            var order = orders.find(id).orElseThrow();
            return accepted(
                    caller,
                    order.status() == OrderStatus.PENDING ? watch.await(timeout, order) : order,
                    timeout);
        }
    }

    /// The security filter admits API keys, so that their rejection can say what is missing.
    ///
    /// @param status the order status to filter by
    @RolesAllowed(AccessRules.ANY_TOKEN)
    @GetMapping
    PageOf<OrderView> listOwn(
            Caller caller,
            @RequestParam(required = false) @Nullable OrderStatus status,
            @Valid Paging paging) {
        if (OrderViewAssembler.isApiKey(caller)) {
            throw new ProblemException(
                    CommonProblem.FORBIDDEN,
                    "An API key has no orders of its own. Add scope=all to list the shop's orders");
        }
        var after = paging.after() == null ? null : new OrderId(paging.after());
        var page = orders.of(caller.id(), status, after, paging.offset(), paging.size());
        return PageOf.of(
                views.listOwn(caller, page), paging, () -> orders.count(caller.id(), status));
    }

    /// @param id the order ID
    @Operation(
            summary = "Retrieve an order",
            description =
                    """
                    Customers can retrieve only their own orders. See `docs/reference/http-api.md` for the
                    order statuses.

                    - Until stock is reserved, lines have no names and their prices are 0. `name`
                      and `nameKo` are snapshots of the wine's `title` and `titleKo` at reservation.
                    - For goods, such as a gift box, `packSize` is 0.
                    - For a wine sold by the case, `packSize` is the number of bottles per case, and
                      `quantity` and `unitPrice` refer to cases.
                    - Cancelled and refunded items are removed from `lines` and `total`. If they
                      were paid for, `bought` lists each wine's original `quantity` and `refunded`
                      units. An ended order keeps its last `lines`.
                    - A shipped or collected order keeps its status when all its items or its full
                      amount are refunded, and gets `refunded: true`.
                    - An order with a `hold` cannot be shipped or collected.
                    - Only the order's customer sees `pickupCode`. Only staff see `entries` and
                      `inDoubt` in `offlinePayment`.
                    """)
    @RolesAllowed(AccessRules.ANY_TOKEN)
    @ProblemCodes("404 ORDER_NOT_FOUND")
    @GetMapping("/{id}")
    OrderView find(Caller caller, @PathVariable UUID id) {
        var order = OrderAccess.asCustomerOrStaff(orders, caller, id);
        return views.withSkus(caller, order);
    }
}
