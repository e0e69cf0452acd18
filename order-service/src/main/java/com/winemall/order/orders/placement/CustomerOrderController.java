package com.winemall.order.orders.placement;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.SeparationOfDuties;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.order.orders.web.OrderView;
import com.winemall.order.shop.UserClient;
import com.winemall.starter.security.age.AgeCheck;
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
import java.util.List;
import java.util.UUID;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/// Lets staff read the orders of one customer, and place an order for a customer who calls.
@RestController
@RequestMapping("/api/customers/{id}/orders")
class CustomerOrderController {

    private final NewOrderService newOrders;
    private final OrderRepository orders;
    private final UserClient users;
    private final SeparationOfDuties duties;
    private final AgeCheck age;
    private final NewOrderFactory orderFactory;

    CustomerOrderController(
            NewOrderService newOrders,
            OrderRepository orders,
            UserClient users,
            SeparationOfDuties duties,
            AgeCheck age,
            NewOrderFactory orderFactory) {
        this.newOrders = newOrders;
        this.orders = orders;
        this.users = users;
        this.duties = duties;
        this.age = age;
        this.orderFactory = orderFactory;
    }

    /// @param id the customer ID
    @Operation(
            summary = "List a customer's orders",
            description = "Returns the customer's orders, newest first.")
    @RolesAllowed("SUPPORT")
    @GetMapping
    PageOf<OrderView> list(@PathVariable UUID id, @Valid Paging paging) {
        var customer = new CustomerId(id);
        var after = paging.after() == null ? null : new OrderId(paging.after());
        var page = orders.of(customer, null, after, paging.offset(), paging.size());
        return PageOf.of(page, paging, () -> orders.count(customer, null)).map(OrderView::forStaff);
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
                    customer.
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
    @PostMapping
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "202",
            content = @Content(schema = @Schema(implementation = OrderView.class)))
    ResponseEntity<?> place(
            Caller staff,
            HttpServletRequest request,
            @PathVariable UUID id,
            @Valid @RequestBody NewOrder body) {
        body.requireOneLineToBackorder();
        if (body.confirmedAge() != null) {
            throw ProblemException.invalid(
                    "confirmedAge", "must be absent: the customer confirms the age when paying");
        }
        if (body.termsVersion() != null) {
            throw ProblemException.invalid(
                    "termsVersion", "must be absent: the customer accepts the terms when paying");
        }
        var customer = new CustomerId(id);
        duties.requireNotBarredFrom(customer);
        var user = requireMayOrder(customer, request.getHeader(HttpHeaders.AUTHORIZATION));
        var mailboxHash =
                body.promoCode() == null ? null : users.confirmedEmailOf(customer).mailboxHash();
        var order =
                orderFactory.buildOrder(
                        body,
                        customer,
                        mailboxHash,
                        user.groups(),
                        new Order.Staff(staff.id(), staff.name()));
        var accepted =
                ResponseEntity.accepted()
                        .location(URI.create("/api/orders/" + order.id()))
                        .body(OrderView.forStaff(order));
        var replayed = newOrders.placeOnce(staff, request, body, order, accepted);
        return replayed == null ? accepted : replayed;
    }

    /// Checks that the customer may order. Staff cannot vouch for the age of a customer on the
    /// phone; only the agency's age check counts.
    private UserClient.User requireMayOrder(CustomerId customer, String authorization) {
        var user =
                users.withIds(List.of(customer), authorization).stream()
                        .findAny()
                        .orElseThrow(() ->
                                new ProblemException(
                                        OrderProblem.CUSTOMER_NOT_FOUND,
                                        "There is no customer " + customer));
        if (!user.emailConfirmed()) {
            throw new ProblemException(
                    CommonProblem.EMAIL_NOT_CONFIRMED,
                    "The payment link is sent by email, so the customer must confirm the address first");
        }
        age.requireForOrdering(user.adult(), "The customer has to pass the age check first");
        return user;
    }
}
