package com.winemall.order.orders.disputes;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeStatus;
import com.winemall.order.orders.refunds.RefundRepository;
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
import jakarta.validation.constraints.NotNull;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@RestController
class DisputeController {

    private static final Problem NOT_DISPUTED =
            new Problem("NOT_DISPUTED", 409, "The order has no open dispute");

    private final DisputeRepository disputes;
    private final OrderChangeService orderChanges;
    private final RefundRepository refunds;

    DisputeController(
            DisputeRepository disputes, OrderChangeService orderChanges, RefundRepository refunds) {
        this.disputes = disputes;
        this.orderChanges = orderChanges;
        this.refunds = refunds;
    }

    /// @param orderId the order ID to filter by, which also includes resolved disputes
    @Operation(
            summary = "List disputes",
            description =
                    """
                    Returns open payment disputes, earliest deadline first, or all disputes for one
                    order.
                    """)
    @RolesAllowed({"SUPPORT", "ACCOUNTING"})
    @GetMapping("/api/payments/disputes")
    PageOf<DisputeRepository.OfOrder> list(
            @RequestParam(required = false) @Nullable UUID orderId, @Valid Paging paging) {
        paging.rejectAfter();
        return PageOf.of(
                disputes.list(orderId, paging.offset(), paging.size()),
                paging,
                () -> disputes.count(orderId));
    }

    /// @param orderId the disputed order's ID
    @Operation(
            summary = "Record a dispute's outcome",
            description =
                    """
                    Records the bank's decision as `LOST` or `CLOSED`, for providers that do not
                    report it.
                    """)
    @RolesAllowed("SUPPORT")
    @ProblemCodes({"403 OWN_ORDER", "409 NOT_DISPUTED"})
    @PostMapping("/api/payments/disputes/{orderId}/decision")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void decide(Caller caller, @PathVariable UUID orderId, @Valid @RequestBody Decision body) {
        if (body.status() == DisputeStatus.OPEN) {
            throw ProblemException.invalid("status", "must be LOST or CLOSED");
        }
        var order = new OrderId(orderId);
        var decided =
                orderChanges.change(
                        order, it -> it.disputes().decide(body.status(), caller.name()));
        if (!decided.orElse(false)) {
            throw new ProblemException(NOT_DISPUTED, "It is decided, or was never disputed");
        }
        refunds.pollNow(order);
    }

    /// The outcome of a payment dispute.
    ///
    /// @param status the bank's decision: `LOST` for a chargeback, or `CLOSED` if the shop keeps
    ///   the payment
    record Decision(@NotNull DisputeStatus status) implements StrictBody {}
}
