package com.winemall.order.fulfilment.checkout;

import com.winemall.order.orders.queries.SavedChoices;
import com.winemall.order.orders.queries.SavedChoicesRepository;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.orders.web.OrderAccess;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.UUID;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

@RestController
@Tag(name = "Order")
class CheckoutController {

    private final OrderRepository orders;
    private final SavedChoicesRepository savedChoices;
    private final CheckoutAssembler checkouts;

    CheckoutController(
            OrderRepository orders,
            SavedChoicesRepository savedChoices,
            CheckoutAssembler checkouts) {
        this.orders = orders;
        this.savedChoices = savedChoices;
        this.checkouts = checkouts;
    }

    @Operation(
            summary = "Retrieve your saved choices",
            description =
                    """
                    Returns the choices of the caller's recent orders, to preselect in a new order.
                    """)
    @RolesAllowed("CUSTOMER")
    @GetMapping("/api/orders/saved-choices")
    SavedChoices findSavedChoices(Caller caller) {
        return savedChoices.of(caller.id(), caller.name());
    }

    /// @param id the order ID
    @Operation(
            summary = "Retrieve an order's checkout",
            description =
                    """
                    Returns the payment methods and the saved choices for an order that awaits
                    payment. A WebSocket client gets the same as `checkout` in the order's
                    `NOTPAYED` frame.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes("404 ORDER_NOT_FOUND")
    @GetMapping("/api/orders/{id}/checkout")
    OrderCheckout findCheckout(Caller caller, @PathVariable UUID id) {
        var order = OrderAccess.asCustomer(orders, caller, id);
        return checkouts
                .assemble(List.of(order), _ -> caller.groups(), _ -> caller.name())
                .getFirst();
    }
}
