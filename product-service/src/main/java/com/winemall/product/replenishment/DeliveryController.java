package com.winemall.product.replenishment;

import com.winemall.contracts.ProductId;
import com.winemall.product.ProductProblem;
import com.winemall.starter.web.ProblemCodes;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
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

/// Receives the supplier's delivery notices. [SignedBodies] has verified their signatures.
@RestController
class DeliveryController {

    private final CountDeliveryHandler counting;

    DeliveryController(CountDeliveryHandler counting) {
        this.counting = counting;
    }

    @Operation(
            summary = "Receive the supplier's signed report of a delivery",
            description =
                    """
                    Each `deliveryId` is counted only once. The quantity is 1 to 1,000,000.

                    The request has no token, but the headers of [Standard
                    Webhooks](https://www.standardwebhooks.com): `webhook-id`, `webhook-timestamp`
                    and `webhook-signature`. The timestamp is in seconds, and may be at most 5
                    minutes off. The signature is `v1,` followed by the base64 of the HMAC-SHA256
                    over `id.timestamp.body`, and several signatures can be separated by spaces. The
                    key is the base64 text after `whsec_` in the secret. A missing header and a
                    timestamp out of range get `BAD_SIGNATURE`, too.
                    """)
    @PermitAll
    @ProblemCodes({"401 BAD_SIGNATURE", "404 PRODUCT_NOT_FOUND"})
    @PostMapping("/api/factory/deliveries")
    @ResponseStatus(HttpStatus.ACCEPTED)
    DeliveryNotice deliver(@Valid @RequestBody DeliveryNotice body) {
        return switch (counting.handle(body)) {
            case COUNTED, COUNTED_BEFORE -> body;
            case UNKNOWN_PRODUCT -> throw ProductProblem.notFound(body.productId());
        };
    }

    /// @param deliveryId given by the supplier; the same id again has no effect
    record DeliveryNotice(
            @NotBlank @Size(max = 200) String deliveryId,
            @NotNull ProductId productId,
            @NotNull @Min(1) @Max(1_000_000) Integer quantity) {}
}
