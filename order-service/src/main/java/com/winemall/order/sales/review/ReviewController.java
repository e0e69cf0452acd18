package com.winemall.order.sales.review;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.order.sales.web.SaleFinder;
import com.winemall.order.shop.UserClient;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Shows staff the related orders of a release. Staff clear the harmless ones, such as the orders
/// of a family, and cancel the others like any other order.
@RestController
class ReviewController {

    private static final Logger log = LoggerFactory.getLogger(ReviewController.class);

    private final ReviewRepository reviews;
    private final SaleFinder saleFinder;
    private final OrderRepository orders;
    private final OrderChangeService orderChanges;
    private final UserClient users;

    ReviewController(
            ReviewRepository reviews,
            SaleFinder saleFinder,
            OrderRepository orders,
            OrderChangeService orderChanges,
            UserClient users) {
        this.reviews = reviews;
        this.saleFinder = saleFinder;
        this.orders = orders;
        this.orderChanges = orderChanges;
        this.users = users;
    }

    /// @param id the sale ID
    @Operation(
            summary = "List a release's related orders",
            description =
                    """
                    Returns groups of paid orders from different customers that share a `MAILBOX`,
                    `PHONE`, `ADDRESS` or `CARD`. Groups with an order on hold come first. Returns
                    503 if user-service is unavailable.
                    """)
    @RolesAllowed("SUPPORT")
    @ProblemCodes("404 SALE_NOT_FOUND")
    @GetMapping("/api/sales/{id}/reviews")
    List<ReviewGroup> groups(@PathVariable UUID id, HttpServletRequest request) {
        var rows = reviews.of(saleFinder.release(id).id());
        var found =
                orders
                        .findAll(
                                rows.stream()
                                        .map(ReviewRepository.Row::orderId)
                                        .collect(Collectors.toSet()))
                        .stream()
                        .collect(Collectors.toMap(Order::id, order -> order));
        var groups = RelatedOrders.among(rows, found);
        var customers =
                groups.stream()
                        .flatMap(it -> it.rows().stream())
                        .map(row -> Objects.requireNonNull(found.get(row.orderId())).customerId())
                        .collect(Collectors.toSet());
        var usersById = users.byId(customers, request.getHeader(HttpHeaders.AUTHORIZATION));
        return groups.stream()
                .map(group ->
                        new ReviewGroup(
                                group.shared(),
                                group.rows().stream()
                                        .map(row ->
                                                ReviewedOrder.of(
                                                        Objects.requireNonNull(
                                                                found.get(row.orderId())),
                                                        row,
                                                        usersById))
                                        .toList()))
                .sorted(
                        Comparator.comparing(
                                group -> group.orders().stream().noneMatch(ReviewedOrder::held)))
                .toList();
    }

    /// @param id the order ID
    @Operation(
            summary = "Approve an order held for review",
            description =
                    """
                    Releases the order's `hold` if it is `REVIEW`, `BLOCKED_MAILBOX`, `WITHDRAWAL` or
                    `REDIRECTED`. Other holds remain, and the next one becomes the order's `hold`. The order is
                    checked again only if its address or phone number changes. Staff cannot approve
                    their own orders.
                    """)
    @RolesAllowed("SUPPORT")
    @ProblemCodes({"403 CONFLICT_OF_INTEREST", "403 OWN_ORDER", "404 ORDER_NOT_FOUND"})
    @PostMapping("/api/orders/{id}/clearance")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void clear(Caller caller, @PathVariable UUID id) {
        var cleared =
                orderChanges.change(
                        new OrderId(id),
                        it -> {
                            reviews.clear(it.order().id(), caller.name());
                            return it.holds().endReview();
                        });
        if (cleared.isEmpty()) {
            throw OrderProblem.notFound(id);
        }
        log.atInfo()
                .addKeyValue("orderId", id)
                .addKeyValue("callerId", caller.id())
                .log("order cleared");
    }

    /// A group of paid orders from different customers with matching details.
    ///
    /// @param shared the attributes that the orders share
    /// @param orders the orders in the group
    record ReviewGroup(Set<MatchAttribute> shared, List<ReviewedOrder> orders) {}

    /// An order in a review group.
    ///
    /// @param id the order ID
    /// @param customerId the customer ID
    /// @param name the customer's name; absent if the account was deleted
    /// @param email the customer's email address; absent if the account was deleted
    /// @param address the address; delivery orders only
    /// @param quantity the number of units ordered
    /// @param status the order status
    /// @param held whether the order is awaiting staff review
    /// @param clearedBy the name of the staff member who approved the order
    record ReviewedOrder(
            OrderId id,
            CustomerId customerId,
            @Nullable String name,
            @Nullable String email,
            Fulfilment.@Nullable Address address,
            int quantity,
            OrderStatus status,
            boolean held,
            @Nullable String clearedBy) {

        static ReviewedOrder of(
                Order order, ReviewRepository.Row row, Map<CustomerId, UserClient.User> usersById) {
            var user = usersById.get(order.customerId());
            var fulfilment = order.fulfilment();
            return new ReviewedOrder(
                    order.id(),
                    order.customerId(),
                    user == null ? null : user.name(),
                    user == null ? null : user.email(),
                    fulfilment == null ? null : fulfilment.address(),
                    order.bill().units(),
                    order.status(),
                    RelatedOrders.isHeld(order),
                    row.clearedBy());
        }
    }
}
