package com.winemall.product.replenishment;

import com.winemall.contracts.ProductId;
import com.winemall.product.ProductProblem;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.security.SecurityRequirements;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Receives the factory's delivery notices. [SignedBodies] has verified their signatures.
@RestController
class DeliveryController {

    private final CountDeliveryHandler counting;

    DeliveryController(CountDeliveryHandler counting) {
        this.counting = counting;
    }

    @Operation(summary = "Receive the factory's signed report of a delivery")
    @SecurityRequirements
    @PostMapping("/api/factory/deliveries")
    @ResponseStatus(HttpStatus.ACCEPTED)
    DeliveryNotice deliver(@Valid @RequestBody DeliveryNotice body) {
        return switch (counting.handle(body)) {
            case COUNTED, COUNTED_BEFORE -> body;
            case UNKNOWN_PRODUCT -> throw ProductProblem.notFound(body.productId());
        };
    }

    /// @param deliveryId given by the factory; the same id again has no effect
    record DeliveryNotice(
            @NotBlank @Size(max = 200) String deliveryId,
            @NotNull ProductId productId,
            @NotNull @Min(1) @Max(1_000_000) Integer quantity) {}
}
