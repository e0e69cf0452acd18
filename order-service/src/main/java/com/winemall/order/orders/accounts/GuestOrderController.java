package com.winemall.order.orders.accounts;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.web.CustomerAction;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.order.orders.web.OrderView;
import com.winemall.order.orders.web.OrderViewAssembler;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Lets an account claim or decline the orders that guests placed with its confirmed email address.
@Tag(name = "Order")
@RestController
@RequestMapping("/api/guest-orders")
class GuestOrderController {

    private final GuestOrderService guestOrders;
    private final OrderViewAssembler views;

    GuestOrderController(GuestOrderService guestOrders, OrderViewAssembler views) {
        this.guestOrders = guestOrders;
        this.views = views;
    }

    @Operation(
            summary = "List guest orders with your email address",
            description =
                    """
                    Returns up to 100 orders that guests placed with exactly your confirmed address,
                    ignoring case, newest first. Omits orders that you have declined, and those that
                    ended unpaid. Returns 503 if user-service is unavailable.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes("403 EMAIL_NOT_CONFIRMED")
    @GetMapping
    List<OrderView> list(Caller caller) {
        caller.requireConfirmedEmail();
        return guestOrders.offeredTo(caller.id()).stream().map(OrderView::of).toList();
    }

    /// @param id the order ID
    @Operation(
            summary = "Claim a guest order",
            description =
                    """
                    Moves the order to your account with its invoices, returns and refunds. Its
                    replacements and the orders in its box move too. The guest's session loses access.
                    Until the order ships, the guest can take it back by correcting the email address,
                    unless you have paid for it or logged in from the guest's browser. This endpoint
                    is idempotent.
                    """)
    @RolesAllowed("CUSTOMER")
    @CustomerAction
    @ProblemCodes({"403 EMAIL_NOT_CONFIRMED", "404 ORDER_NOT_FOUND"})
    @PostMapping("/{id}/claim")
    OrderView claim(Caller caller, @PathVariable UUID id) {
        caller.requireConfirmedEmail();
        return guestOrders
                .claim(caller.id(), new OrderId(id), Caller.currentFormerGuest())
                .map(it -> views.of(caller, it))
                .orElseThrow(() -> OrderProblem.notFound(id));
    }

    /// @param id the order ID
    @Operation(
            summary = "Decline a guest order",
            description =
                    """
                    Removes the order from your list. The guest keeps it, and it is still fulfilled.
                    This endpoint is idempotent.
                    """)
    @RolesAllowed("CUSTOMER")
    @CustomerAction
    @ProblemCodes({"403 EMAIL_NOT_CONFIRMED", "404 ORDER_NOT_FOUND"})
    @DeleteMapping("/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void decline(Caller caller, @PathVariable UUID id) {
        caller.requireConfirmedEmail();
        if (!guestOrders.decline(caller.id(), new OrderId(id))) {
            throw OrderProblem.notFound(id);
        }
    }
}
