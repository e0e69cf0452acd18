package com.winemall.order.orders.adjustment;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.contracts.pricing.PriceRequest;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.web.NoStaffDecision;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.starter.involvement.NoStaffInvolvement;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.input.StrictBody;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/// Previews the effect of cancelling, returning or refunding bottles.
@RestController
class QuoteController {

    private final OrderChangeService orderChanges;

    QuoteController(OrderChangeService orderChanges) {
        this.orderChanges = orderChanges;
    }

    /// @param id the order ID
    @Operation(
            summary = "Preview a cancellation or refund",
            description =
                    """
                    Calculates the effect of removing items without changing the order. The order's
                    customer gets the amounts for a cancellation or return, and staff get those for
                    a refund.
                    """)
    @RolesAllowed({"CUSTOMER", "CELLAR", "SUPPORT"})
    @NoStaffDecision
    @NoStaffInvolvement
    @ProblemCodes("404 ORDER_NOT_FOUND")
    @PostMapping("/api/orders/{id}/quotes")
    QuoteView quote(Caller caller, @PathVariable UUID id, @Valid @RequestBody NewQuote body) {
        var lines = RequestedLine.toOrderLines(body.lines());
        Predicate<Order> isOwn = order -> order.customerId().equals(caller.id());
        return orderChanges
                .change(
                        new OrderId(id),
                        isOwn.or(_ -> caller.isStaff()),
                        it ->
                                isOwn.test(it.order())
                                        ? it.adjustments()
                                                .quoteForCustomer(
                                                        lines,
                                                        Objects.requireNonNullElse(
                                                                body.withdrawalReason(),
                                                                WithdrawalReason.CHANGED_MIND))
                                        : it.adjustments()
                                                .quoteForStaff(
                                                        lines,
                                                        Boolean.TRUE.equals(
                                                                body.separateFromWithdrawals()),
                                                        body.withdrawalReason()))
                .orElseThrow(() -> OrderProblem.notFound(id))
                .map(QuoteView::of)
                .orElseThrow(() ->
                        ProblemException.invalid(
                                "lines", "must not have more bottles than the order"));
    }

    /// A request to preview a cancellation, return or refund.
    ///
    /// @param lines the items to remove
    /// @param separateFromWithdrawals true if the items are separate from those in open returns;
    ///   staff only
    /// @param withdrawalReason the return reason to assume
    record NewQuote(
            @NotNull @Size(min = 1, max = PriceRequest.LINES_MAX)
                    List<@NotNull @Valid RequestedLine> lines,
            @Nullable Boolean separateFromWithdrawals,
            @Nullable WithdrawalReason withdrawalReason)
            implements StrictBody {}
}
