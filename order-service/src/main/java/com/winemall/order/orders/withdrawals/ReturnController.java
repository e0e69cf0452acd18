package com.winemall.order.orders.withdrawals;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.contracts.pricing.PriceRequest;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.adjustment.QuoteView;
import com.winemall.order.orders.adjustment.RequestedLine;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.refunds.Withdrawal;
import com.winemall.order.orders.core.rules.ReceiptRules.Preview;
import com.winemall.order.orders.core.rules.WithdrawalRules.Outcome;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.orders.web.CustomerAction;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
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
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Handles a return as a whole. [WithdrawalController] has the same operations for one line.
///
/// A change names its lines, so that it never covers one that the customer has added meanwhile.
@RestController
class ReturnController {

    private final OrderChangeService orderChanges;
    private final WithdrawalRepository withdrawals;
    private final OrderRepository orders;

    ReturnController(
            OrderChangeService orderChanges,
            WithdrawalRepository withdrawals,
            OrderRepository orders) {
        this.orderChanges = orderChanges;
        this.withdrawals = withdrawals;
        this.orders = orders;
    }

    /// @param id the order ID
    @Operation(
            summary = "Request a return",
            description =
                    """
                    Records the customer's withdrawal from these units, and confirms it in one email.
                    They join the order's open return, if it has one. To return a mixed case, name
                    its wines. The rules are those of `POST /api/orders/{id}/withdrawals`.
                    """)
    @RolesAllowed("CUSTOMER")
    @CustomerAction
    @ProblemCodes({"403 CONFLICT_OF_INTEREST", "404 NOT_FOUND", "409 NOT_WITHDRAWABLE"})
    @PostMapping("/api/orders/{id}/returns")
    @ResponseStatus(HttpStatus.CREATED)
    ReturnView request(Caller caller, @PathVariable UUID id, @Valid @RequestBody NewReturn body) {
        var units = RequestedLine.toOrderLines(body.lines());
        var reason = Objects.requireNonNullElse(body.reason(), WithdrawalReason.CHANGED_MIND);
        return viewOf(
                orderChanges.change(
                        new OrderId(id),
                        isOwn(caller),
                        it -> it.withdrawals().request(units, reason)));
    }

    /// @param dispatched true for orders that have left the shop, false for those that have not
    @Operation(
            summary = "List open returns",
            description =
                    "Lists the returns that await bottles, oldest first, including those refunded in advance.")
    @RolesAllowed({"CELLAR", "SUPPORT", "ACCOUNTING"})
    @GetMapping("/api/returns")
    PageOf<ReturnView> list(
            @RequestParam(required = false) @Nullable Boolean dispatched, @Valid Paging paging) {
        var ids = withdrawals.openReturns(dispatched, paging);
        var lines = withdrawals.ofReturns(ids);
        var byReturn = lines.stream().collect(groupingBy(Withdrawal::returnId));
        var byOrder =
                orders
                        .findAll(
                                lines.stream().map(Withdrawal::orderId).collect(Collectors.toSet()))
                        .stream()
                        .collect(toMap(Order::id, it -> it));
        var page =
                ids.stream()
                        .map(it -> Objects.requireNonNull(byReturn.get(it)))
                        .map(it ->
                                ReturnView.of(
                                        Objects.requireNonNull(
                                                byOrder.get(it.getFirst().orderId())),
                                        it))
                        .toList();
        return PageOf.of(page, paging, () -> withdrawals.countOpenReturns(dispatched, paging));
    }

    /// @param id the return ID
    @Operation(
            summary = "Receive a return",
            description =
                    """
                    Records the receipt of these lines, and makes one refund for all that were not
                    refunded in advance. A retry changes nothing.

                    Units that are still awaited do not count as kept, so they lose no discount and
                    add no delivery cost. If they never arrive, the shop gives up that amount, which
                    the return states as `deferred`. With `close`, they count as kept at once.

                    Fails with `NOT_WITHDRAWABLE` if a lost discount leaves nothing to refund, unless
                    the lines raise the refund of those that are still awaited.
                    """)
    @RolesAllowed({"CELLAR", "SUPPORT"})
    @ProblemCodes({"403 OWN_ORDER", "404 NOT_FOUND", "409 NOT_WITHDRAWABLE"})
    @PostMapping("/api/returns/{id}/receipt")
    ReturnView receive(@PathVariable UUID id, @Valid @RequestBody ReturnReceipt body) {
        var receipt = body.toReceipt();
        return viewOf(
                orderChanges.change(
                        orderOf(id, body.lineIds()), it -> it.receipts().receive(receipt)));
    }

    /// @param id the return ID
    @Operation(
            summary = "Preview the receipt of a return",
            description = "Calculates what this receipt would refund, without changing the order.")
    @RolesAllowed({"CELLAR", "SUPPORT"})
    @ProblemCodes({"403 OWN_ORDER", "404 NOT_FOUND", "409 NOT_WITHDRAWABLE"})
    @PostMapping("/api/returns/{id}/receipt/preview")
    ReceiptPreview preview(@PathVariable UUID id, @Valid @RequestBody ReturnReceipt body) {
        var receipt = body.toReceipt();
        return switch (orderChanges
                .change(orderOf(id, body.lineIds()), it -> it.receipts().preview(receipt))
                .orElseThrow(ReturnController::notFound)) {
            case Preview.Priced priced -> ReceiptPreview.of(priced);
            case Preview.Rejected(var detail) ->
                    throw new ProblemException(OrderProblem.NOT_WITHDRAWABLE, detail);
        };
    }

    /// @param id the return ID
    @Operation(
            summary = "Decline or close a return",
            description =
                    """
                    Stops waiting for these lines. The customer gets one email about those without a
                    refund, with `message`. A refund that was made in advance stands.
                    """)
    @RolesAllowed({"CELLAR", "SUPPORT"})
    @ProblemCodes({"403 OWN_ORDER", "404 NOT_FOUND", "409 NOT_WITHDRAWABLE"})
    @PostMapping("/api/returns/{id}/rejection")
    ReturnView reject(@PathVariable UUID id, @Valid @RequestBody ReturnRejection body) {
        var message =
                body.message() == null || body.message().isBlank() ? null : body.message().strip();
        return viewOf(
                orderChanges.change(
                        orderOf(id, body.lineIds()),
                        it -> it.withdrawals().reject(body.lineIds(), message)));
    }

    /// @param id the return ID
    @Operation(
            summary = "Cancel a return",
            description =
                    "Closes these lines of the caller's own return without a refund, and confirms that in one email.")
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({"404 NOT_FOUND", "409 NOT_WITHDRAWABLE"})
    @PostMapping("/api/returns/{id}/cancellation")
    ReturnView cancel(
            Caller caller, @PathVariable UUID id, @Valid @RequestBody ReturnCancellation body) {
        return viewOf(
                orderChanges.change(
                        orderOf(id, body.lineIds()),
                        isOwn(caller),
                        it -> it.withdrawals().end(body.lineIds())));
    }

    /// A line never leaves its return, so this check needs no lock.
    private OrderId orderOf(UUID returnId, List<UUID> lineIds) {
        var lines = withdrawals.ofReturns(List.of(returnId));
        if (!lines.stream().map(Withdrawal::id).collect(Collectors.toSet()).containsAll(lineIds)) {
            throw notFound();
        }
        return lines.getFirst().orderId();
    }

    private ReturnView viewOf(Optional<Outcome> outcome) {
        var line = WithdrawalController.withdrawalOrThrow(outcome);
        return ReturnView.of(
                orders.find(line.orderId()).orElseThrow(),
                withdrawals.ofReturns(List.of(line.returnId())));
    }

    private static Predicate<Order> isOwn(Caller caller) {
        return order -> order.customerId().equals(caller.id());
    }

    private static ProblemException notFound() {
        return new ProblemException(CommonProblem.NOT_FOUND, "There is no such return or line");
    }

    /// A request to return units of an order.
    ///
    /// @param lines the units to return
    /// @param reason the return reason; defaults to `CHANGED_MIND`
    record NewReturn(
            @NotNull @Size(min = 1, max = PriceRequest.LINES_MAX)
                    List<@NotNull @Valid RequestedLine> lines,
            @Nullable WithdrawalReason reason)
            implements StrictBody {}

    /// A request to decline or close lines of a return.
    ///
    /// @param lineIds the line IDs
    /// @param message the explanation sent to the customer
    record ReturnRejection(
            @NotNull @Size(min = 1, max = ReturnReceipt.LINES_MAX) List<@NotNull UUID> lineIds,
            @Nullable @Size(max = 500) String message)
            implements StrictBody {}

    /// A request to keep lines of a return.
    ///
    /// @param lineIds the line IDs
    record ReturnCancellation(
            @NotNull @Size(min = 1, max = ReturnReceipt.LINES_MAX) List<@NotNull UUID> lineIds)
            implements StrictBody {}

    /// The financial effect of a receipt.
    ///
    /// @param acceptable false if the receipt would fail, because the lines refund nothing or less
    ///   than the deduction
    /// @param quote the amounts. If the receipt is acceptable, its `refund` is after the deduction
    /// @param deductionMax the refund before the deduction, in minor units of the shop's currency
    /// @param deferred what the shop gives up if the missing units then never arrive, in minor
    ///   units of the shop's currency
    record ReceiptPreview(boolean acceptable, QuoteView quote, long deductionMax, long deferred) {

        static ReceiptPreview of(Preview.Priced preview) {
            return new ReceiptPreview(
                    preview instanceof Preview.Accepted,
                    QuoteView.of(preview.quote()),
                    preview.deductionMax(),
                    preview.deferred());
        }
    }
}
