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

/// Receives the supplier's delivery notices. [SignatureVerificationAdvice] has verified their
/// signatures.
@RestController
class DeliveryController {

    private final CountDeliveryHandler counting;

    DeliveryController(CountDeliveryHandler counting) {
        this.counting = counting;
    }

    @Operation(
            summary = "Receive a supplier delivery",
            description =
                    """
                    Each `deliveryId` is counted only once. The quantity is 1 to 1,000,000.

                    The request is authenticated by the headers of [Standard
                    Webhooks](https://www.standardwebhooks.com): `webhook-id`, `webhook-timestamp`
                    and `webhook-signature`. The timestamp is in seconds, with a tolerance of 5
                    minutes. The signature is `v1,` followed by the base64 of the HMAC-SHA256 over
                    `id.timestamp.body`, and several signatures can be separated by spaces. The key
                    is the base64 text after `whsec_` in the secret. A missing header or
                    out-of-range timestamp also returns `BAD_SIGNATURE`.
                    """)
    @PermitAll
    @ProblemCodes({"401 BAD_SIGNATURE", "404 PRODUCT_NOT_FOUND"})
    @PostMapping("/api/supplier/deliveries")
    @ResponseStatus(HttpStatus.ACCEPTED)
    DeliveryNotice deliver(@Valid @RequestBody DeliveryNotice body) {
        return switch (counting.handle(body)) {
            case RECEIVED, DUPLICATE -> body;
            case UNKNOWN_PRODUCT -> throw ProductProblem.notFound(body.productId());
        };
    }

    /// A supplier's delivery notification.
    ///
    /// @param deliveryId the supplier's delivery ID; duplicates are ignored
    /// @param productId the product ID
    /// @param quantity the number of units delivered
    record DeliveryNotice(
            @NotBlank @Size(max = 200) String deliveryId,
            @NotNull ProductId productId,
            @NotNull @Min(1) @Max(1_000_000) Integer quantity) {}
}
