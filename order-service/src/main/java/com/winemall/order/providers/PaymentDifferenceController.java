package com.winemall.order.providers;

import com.winemall.order.providers.PaymentDifferenceRepository.Listed;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class PaymentDifferenceController {

    private final PaymentDifferenceRepository differences;

    PaymentDifferenceController(PaymentDifferenceRepository differences) {
        this.differences = differences;
    }

    @Operation(
            summary = "List payment discrepancies",
            description =
                    """
                    Returns the payments that differ from the provider's ledger, until they are
                    resolved. `id` is the order ID.
                    """)
    @RolesAllowed({"SUPPORT", "ACCOUNTING"})
    @GetMapping("/api/payments/differences")
    PageOf<Listed> list(@Valid Paging paging) {
        var page = differences.list(paging.after(), paging.offset(), paging.size());
        return PageOf.of(page, paging, differences::count);
    }
}
