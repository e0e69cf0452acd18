package com.winemall.order.orders.refunds;

import com.winemall.order.orders.core.refunds.Refund;
import com.winemall.order.orders.core.refunds.RefundState;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.input.StrictBody;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Size;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Refunds that customers still wait for, and what staff do about those that have failed.
@RestController
@RequestMapping("/api/payments/refunds")
class OpenRefundController {

    private static final Problem REFUND_NOT_FOUND =
            new Problem("REFUND_NOT_FOUND", 404, "Refund not found");
    private static final Problem REFUND_NOT_FAILED =
            new Problem("REFUND_NOT_FAILED", 409, "The refund has not failed");

    private final RefundRepository refunds;
    private final RefundJob refundJob;

    OpenRefundController(RefundRepository refunds, RefundJob refundJob) {
        this.refunds = refunds;
        this.refundJob = refundJob;
    }

    /// @param state the refund state to filter by
    @Operation(
            summary = "List pending refunds",
            description = "Returns the refunds that customers have not yet received, oldest first.")
    @RolesAllowed({"SUPPORT", "ACCOUNTING"})
    @GetMapping
    PageOf<Refund> list(
            @RequestParam(required = false) @Nullable RefundState state, @Valid Paging paging) {
        paging.rejectAfter();
        return PageOf.of(
                refunds.open(state, paging.offset(), paging.size()),
                paging,
                () -> refunds.countOpen(state));
    }

    /// @param id the refund ID
    @Operation(
            summary = "Retry a failed refund",
            description = "Resubmits the refund to the payment provider, and returns the refund.")
    @RolesAllowed("SUPPORT")
    @ProblemCodes({"403 OWN_ORDER", "404 REFUND_NOT_FOUND", "409 REFUND_NOT_FAILED"})
    @PostMapping("/{id}/retry")
    Refund retry(@PathVariable UUID id) {
        return refundJob
                .change(find(id), rules -> rules.retry(id))
                .orElseThrow(() -> notFailed(id));
    }

    /// @param id the refund ID
    @Operation(
            summary = "Settle a refund manually",
            description =
                    """
                    Records that staff paid a `FAILED` or `DUE` refund by another method. The
                    customer is notified, and can see the `settlement` text.
                    """)
    @RolesAllowed("SUPPORT")
    @ProblemCodes({"403 OWN_ORDER", "404 REFUND_NOT_FOUND", "409 REFUND_NOT_FAILED"})
    @PostMapping("/{id}/settlement")
    Refund settle(Caller caller, @PathVariable UUID id, @Valid @RequestBody Settlement body) {
        var settlement = body.settlement().strip();
        return refundJob
                .change(find(id), rules -> rules.settle(id, settlement, caller.name()))
                .orElseThrow(() -> notFailed(id));
    }

    private Refund find(UUID id) {
        return refunds.find(id)
                .orElseThrow(
                        () -> new ProblemException(REFUND_NOT_FOUND, "There is no refund " + id));
    }

    private ProblemException notFailed(UUID id) {
        return new ProblemException(
                REFUND_NOT_FAILED,
                "It is "
                        + find(id).state()
                        + ". A FAILED refund can be retried, and a FAILED or DUE one settled, unless its payment is disputed");
    }

    /// A request to settle a refund manually.
    ///
    /// @param settlement how the refund was paid; shown to the customer
    record Settlement(@NotBlank @Size(max = 500) String settlement) implements StrictBody {}
}
