package com.winemall.order.orders.payments;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.PaymentMethod;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

@Tag(name = "Payment")
@RestController
class PaymentDetailsController {

    private final PaymentRepository payments;

    PaymentDetailsController(PaymentRepository payments) {
        this.payments = payments;
    }

    /// @param id the order ID
    @Operation(
            summary = "Retrieve an order's payment",
            description = "Returns an empty object if no payment was attempted.")
    @RolesAllowed({"CELLAR", "SUPPORT", "ACCOUNTING"})
    @GetMapping("/api/orders/{id}/payment")
    PaymentDetails find(@PathVariable UUID id) {
        return payments.find(new OrderId(id))
                .filter(it -> it.amount() > 0)
                .map(it -> new PaymentDetails(it.method(), it.reference()))
                .orElse(new PaymentDetails(null, null));
    }

    /// An order's latest payment attempt.
    ///
    /// @param method the payment method
    /// @param reference the provider's ID of the payment, as in its dashboard
    record PaymentDetails(@Nullable PaymentMethod method, @Nullable String reference) {}
}
