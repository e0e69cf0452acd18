package com.winemall.order.orders.adjustment;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.ReturnReason;
import com.winemall.order.orders.OrderBatches;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.billing.Quote;
import com.winemall.order.orders.web.NoStaffDecision;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.StrictBody;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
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

/// Tells what cancelling, returning or refunding bottles would do, so that a page can say so first.
@RestController
class QuoteController {

    private final OrderBatches batches;

    QuoteController(OrderBatches batches) {
        this.batches = batches;
    }

    /// The order's customer gets the amounts of a cancellation or a return, and staff those of a
    /// refund. Nothing changes.
    @Operation(
            summary = "Get what an order would cost without some of its bottles",
            description =
                    """
                    Nothing changes. The order's customer learns what cancelling or returning these
                    bottles would do, and staff learn what refunding them would do. `shortfall` is
                    what the rest would cost beyond what was paid.
                    """)
    @RolesAllowed({"CUSTOMER", "CELLAR", "SUPPORT"})
    @NoStaffDecision
    @ProblemCodes("404 ORDER_NOT_FOUND")
    @PostMapping("/api/orders/{id}/quotes")
    QuoteView quote(Caller caller, @PathVariable UUID id, @Valid @RequestBody NewQuote body) {
        var lines = RequestedLine.toOrderLines(body.lines());
        Predicate<Order> isOwn = order -> order.customerId().equals(caller.id());
        return batches.change(
                        new OrderId(id),
                        isOwn.or(_ -> caller.isStaff()),
                        it ->
                                isOwn.test(it.order())
                                        ? it.adjustments()
                                                .quoteForCustomer(
                                                        lines,
                                                        Objects.requireNonNullElse(
                                                                body.returnReason(),
                                                                ReturnReason.CHANGED_MIND))
                                        : it.adjustments()
                                                .quoteForStaff(
                                                        lines,
                                                        Boolean.TRUE.equals(
                                                                body.besideWithdrawals()),
                                                        body.returnReason()))
                .orElseThrow(() -> OrderProblem.notFound(id))
                .map(QuoteView::of)
                .orElseThrow(() ->
                        ProblemException.invalid(
                                "lines", "must not have more bottles than the order"));
    }

    /// @param besideWithdrawals for staff, as in a refund
    /// @param returnReason why the bottles would be given back
    record NewQuote(
            @NotNull @Size(min = 1, max = Order.LINES_MAX)
                    List<@NotNull @Valid RequestedLine> lines,
            @Nullable Boolean besideWithdrawals,
            @Nullable ReturnReason returnReason)
            implements StrictBody {}

    /// All amounts are in minor units.
    ///
    /// @param refund 0 if the order is not paid
    /// @param total what the rest would cost
    /// @param discountLost because the rest would not reach the coupon's minimum
    /// @param deliveryCostAdded because the rest would not reach the minimum for free delivery
    /// @param shortfall what the rest would cost beyond what was paid; its customer cannot cancel
    ///   the bottles then
    @Schema(name = "Quote")
    record QuoteView(
            long refund, long total, long discountLost, long deliveryCostAdded, long shortfall) {

        static QuoteView of(Quote quote) {

            return new QuoteView(
                    quote.refund(),
                    quote.total(),
                    quote.discountLost(),
                    quote.deliveryCostAdded(),
                    quote.shortfall());
        }
    }
}
