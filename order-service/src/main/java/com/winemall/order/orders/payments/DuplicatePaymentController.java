package com.winemall.order.orders.payments;

import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class DuplicatePaymentController {

    private final DuplicatePaymentRepository payments;

    DuplicatePaymentController(DuplicatePaymentRepository payments) {
        this.payments = payments;
    }

    @Operation(
            summary = "List duplicate payments",
            description =
                    """
                    Returns online charges for orders that were paid at pick-up or by bank transfer.
                    These are refunded automatically; if `state` is `FAILED`, staff must refund the
                    charge at the provider.
                    """)
    @RolesAllowed({"SUPPORT", "ACCOUNTING"})
    @GetMapping("/api/payments/duplicate-payments")
    PageOf<DuplicatePaymentRepository.DuplicatePaymentView> list(@Valid Paging paging) {
        paging.rejectAfter();
        return PageOf.of(payments.list(paging.offset(), paging.size()), paging, payments::count);
    }
}
