package com.winemall.order.payments.refund;

import com.winemall.order.orders.Refunds;
import com.winemall.order.orders.core.refunds.Refund;
import com.winemall.order.orders.core.refunds.RefundState;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.StrictBody;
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

    private final Refunds refunds;
    private final RefundJob calls;

    OpenRefundController(Refunds refunds, RefundJob calls) {
        this.refunds = refunds;
        this.calls = calls;
    }

    @Operation(
            summary = "List the refunds that customers wait for",
            description = "The oldest refund comes first.")
    @RolesAllowed({"SUPPORT", "ACCOUNTING"})
    @GetMapping
    PageOf<Refund> list(
            @RequestParam(required = false) @Nullable RefundState state, @Valid Paging paging) {
        paging.refuseAfter();
        return PageOf.of(
                refunds.open(state, paging.offset(), paging.size()),
                paging,
                () -> refunds.countOpen(state));
    }

    /// Asks the provider once more.
    @Operation(
            summary = "Ask the provider for a failed refund again",
            description = "The provider is asked once more, and the answer has the refund.")
    @RolesAllowed("SUPPORT")
    @ProblemCodes({"403 OWN_ORDER", "404 REFUND_NOT_FOUND", "409 REFUND_NOT_FAILED"})
    @PostMapping("/{id}/retry")
    Refund retry(@PathVariable UUID id) {
        return calls.change(find(id), rules -> rules.retry(id)).orElseThrow(() -> notFailed(id));
    }

    /// Records that staff have paid it in another way, and tells the customer.
    @Operation(
            summary = "Record that staff have paid a refund in another way",
            description =
                    """
                    The refund has to be `FAILED` or `DUE`. The customer can read the text of
                    `settlement`.
                    """)
    @RolesAllowed("SUPPORT")
    @ProblemCodes({"403 OWN_ORDER", "404 REFUND_NOT_FOUND", "409 REFUND_NOT_FAILED"})
    @PostMapping("/{id}/settlement")
    Refund settle(Caller caller, @PathVariable UUID id, @Valid @RequestBody Settlement body) {
        var words = body.settlement().strip();
        return calls.change(find(id), rules -> rules.settle(id, words, caller.name()))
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

    /// @param settlement how it was paid, in words for the customer
    record Settlement(@NotBlank @Size(max = 500) String settlement) implements StrictBody {}
}
