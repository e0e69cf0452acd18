package com.winemall.order.orders.withdrawals;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.calendar.ShopCalendar;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.refunds.Receipt;
import com.winemall.order.orders.core.refunds.Withdrawal;
import com.winemall.order.orders.core.refunds.Withdrawal.Status;
import com.winemall.order.orders.core.refunds.WithdrawalPeriod;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.orders.core.rules.WithdrawalRules.Outcome;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.orders.web.CustomerAction;
import com.winemall.order.orders.web.OrderAccess;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.settings.CurrentSettings;
import com.winemall.starter.security.AccessRules;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.input.StrictBody;
import com.winemall.tokens.Role;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Handles the lines of returns one by one. [ReturnController] handles a return as a whole.
@RestController
class WithdrawalController {

    private final OrderChangeService orderChanges;
    private final WithdrawalRepository withdrawals;
    private final WithdrawalStatementRepository statements;
    private final OrderRepository orders;
    private final CurrentSettings settings;
    private final ShopCalendar calendar;

    WithdrawalController(
            OrderChangeService orderChanges,
            WithdrawalRepository withdrawals,
            WithdrawalStatementRepository statements,
            OrderRepository orders,
            CurrentSettings settings,
            ShopCalendar calendar) {
        this.orderChanges = orderChanges;
        this.withdrawals = withdrawals;
        this.statements = statements;
        this.orders = orders;
        this.settings = settings;
        this.calendar = calendar;
    }

    /// @param id the order ID
    @Operation(
            summary = "List an order's returns",
            description =
                    """
                    Available to the order's customer and to staff. `until` is the deadline for new
                    returns. A period that would end on a weekend or public holiday runs to the end
                    of the next working day.
                    """)
    @RolesAllowed(AccessRules.ANY_TOKEN)
    @ProblemCodes("404 ORDER_NOT_FOUND")
    @GetMapping("/api/orders/{id}/withdrawals")
    Withdrawals listForOrder(Caller caller, @PathVariable UUID id) {
        var order = OrderAccess.asCustomerOrStaff(orders, caller, id);
        var period =
                WithdrawalPeriod.of(
                        order,
                        settings.get().law(),
                        calendar.closedDays(),
                        calendar.publicHolidays());
        boolean seesSenders = order.customerId().equals(caller.id()) || caller.has(Role.SUPPORT);
        var lines = withdrawals.of(Set.of(order.id()));
        var requested = lines.stream().filter(it -> it.status() == Status.REQUESTED).toList();
        var unrequested = order.billing().items().without(Withdrawal.unitsOf(requested));
        return new Withdrawals(
                period.end(),
                period.lateRequestsUntil(),
                order.status().isDispatched(),
                ReturnView.allOf(order, lines),
                ReturnItem.allOf(unrequested.keptLines()),
                lines,
                seesSenders ? statements.of(order.id()) : null);
    }

    /// @param id the order ID
    @Operation(
            summary = "Request the return of one wine",
            description =
                    """
                    Records the customer's withdrawal from a paid order, and confirms its date,
                    time and refund by email. `reason` defaults to `CHANGED_MIND`; `DAMAGED`, `FAULTY` and
                    `WRONG_WINE` count as the shop's fault. An order that has not left the shop gets
                    the hold `WITHDRAWAL`, and the reason is always `CHANGED_MIND`.

                    No deadline applies until delivery is recorded. For 14 days after the deadline,
                    a request is recorded as `late`, and staff decide.
                    """)
    @RolesAllowed("CUSTOMER")
    @CustomerAction
    @ProblemCodes({"403 CONFLICT_OF_INTEREST", "404 NOT_FOUND", "409 NOT_WITHDRAWABLE"})
    @PostMapping("/api/orders/{id}/withdrawals")
    @ResponseStatus(HttpStatus.CREATED)
    Withdrawal request(Caller caller, @PathVariable UUID id, @Valid @RequestBody Bottles body) {
        return withdrawalOrThrow(
                orderChanges.change(
                        new OrderId(id),
                        order -> order.customerId().equals(caller.id()),
                        it ->
                                it.withdrawals()
                                        .request(
                                                new ProductId(body.productId()),
                                                body.quantity(),
                                                Objects.requireNonNullElse(
                                                        body.reason(),
                                                        WithdrawalReason.CHANGED_MIND))));
    }

    /// @param id the order ID
    @Operation(
            summary = "Return a whole order",
            description =
                    """
                    Requests a return of all units that are not in an open return yet, under the
                    same rules as for one wine. Each wine becomes a line of the open return, and the
                    customer gets one confirmation. Returns all returns of the order.
                    """)
    @RolesAllowed("CUSTOMER")
    @CustomerAction
    @ProblemCodes({"403 CONFLICT_OF_INTEREST", "404 NOT_FOUND", "409 NOT_WITHDRAWABLE"})
    @PostMapping("/api/orders/{id}/withdrawals/all")
    @ResponseStatus(HttpStatus.CREATED)
    Withdrawals requestAll(
            Caller caller, @PathVariable UUID id, @Valid @RequestBody WholeOrderReturn body) {
        var reason = Objects.requireNonNullElse(body.reason(), WithdrawalReason.CHANGED_MIND);
        withdrawalOrThrow(
                orderChanges.change(
                        new OrderId(id),
                        order -> order.customerId().equals(caller.id()),
                        it -> it.withdrawals().requestAll(reason)));
        return listForOrder(caller, id);
    }

    /// @param status the return status to filter by
    /// @param awaited true to list all returns not yet received, regardless of status, including
    ///   those refunded in advance
    /// @param dispatched true for orders that have left the shop, false for those that have not
    @Operation(
            summary = "List the lines of returns",
            description = "Lists the lines of all customers' returns, oldest first.")
    @RolesAllowed({"CELLAR", "SUPPORT", "ACCOUNTING"})
    @GetMapping("/api/withdrawals")
    PageOf<Withdrawal> list(
            @RequestParam(defaultValue = "REQUESTED") Status status,
            @RequestParam(defaultValue = "false") boolean awaited,
            @RequestParam(required = false) @Nullable Boolean dispatched,
            @Valid Paging paging) {
        var filter = new WithdrawalRepository.Filter(awaited ? null : status, dispatched);
        var page = withdrawals.page(filter, paging.after(), paging.offset(), paging.size());
        return PageOf.of(page, paging, withdrawals.count(filter, paging.countLimit()));
    }

    /// @param id the line ID
    @Operation(
            summary = "Receive one line of a return",
            description =
                    """
                    Records receipt and refunds the items less any `deduction`, unless they were
                    refunded in advance. With a smaller `quantity`, the received units keep this ID
                    and the remainder becomes another line. To receive several lines with one refund,
                    use `POST /api/returns/{id}/receipt`.

                    `reason` overrides the customer's reason, but cannot change who was at fault
                    after an advance refund. After a change of mind, the remaining items may lose
                    their coupon or free delivery, but never cost more than keeping more bottles
                    would. If the shop was at fault, both benefits are kept.

                    Fails with `NOT_WITHDRAWABLE` if that loss leaves nothing to refund, unless the
                    items raise the refund of those that are still awaited.
                    """)
    @RolesAllowed({"CELLAR", "SUPPORT"})
    @ProblemCodes({"403 OWN_ORDER", "404 NOT_FOUND", "409 NOT_WITHDRAWABLE"})
    @PostMapping("/api/withdrawals/{id}/receipt")
    Withdrawal receive(@PathVariable UUID id, @Valid @RequestBody WithdrawalReceipt body) {
        return withdrawalOrThrow(
                changeAsStaff(id, it -> it.receipts().receive(body.toReceipt(id))));
    }

    /// @param id the line ID
    @Operation(
            summary = "Decline one line of a return",
            description =
                    """
                    Closes the line without a refund. The customer sees `message` in an email and
                    in the order timeline.
                    """)
    @RolesAllowed({"CELLAR", "SUPPORT"})
    @ProblemCodes({"403 OWN_ORDER", "404 NOT_FOUND", "409 NOT_WITHDRAWABLE"})
    @PostMapping("/api/withdrawals/{id}/rejection")
    Withdrawal reject(@PathVariable UUID id, @Valid @RequestBody WithdrawalRejection body) {
        return withdrawalOrThrow(
                changeAsStaff(
                        id, it -> it.withdrawals().reject(List.of(id), body.message().strip())));
    }

    /// @param id the line ID
    @Operation(
            summary = "Cancel one line of a return",
            description =
                    """
                    Closes the line without a refund. Available to the order's customer and to
                    staff. If staff cancel it, the customer is notified that it was declined, with
                    no reason given.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({"404 NOT_FOUND", "409 NOT_WITHDRAWABLE"})
    @DeleteMapping("/api/withdrawals/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void end(Caller caller, @PathVariable UUID id) {
        Predicate<Order> isOwn = order -> order.customerId().equals(caller.id());
        var mayEnd = isOwn.or(_ -> caller.has(Role.CELLAR) || caller.has(Role.SUPPORT));
        Function<LockedOrder, Outcome> rule =
                it ->
                        isOwn.test(it.order())
                                ? it.withdrawals().end(List.of(id))
                                : it.withdrawals().reject(List.of(id), null);
        withdrawalOrThrow(orderOf(id).flatMap(order -> orderChanges.change(order, mayEnd, rule)));
    }

    private Optional<Outcome> changeAsStaff(UUID id, Function<LockedOrder, Outcome> rule) {
        return orderOf(id).flatMap(order -> orderChanges.change(order, rule));
    }

    private Optional<OrderId> orderOf(UUID withdrawal) {
        return withdrawals.find(withdrawal).map(Withdrawal::orderId);
    }

    static Withdrawal withdrawalOrThrow(Optional<Outcome> outcome) {
        return switch (outcome.orElseThrow(
                () ->
                        new ProblemException(
                                CommonProblem.NOT_FOUND, "There is no such order or withdrawal"))) {
            case Outcome.Done(var withdrawal) -> withdrawal;

            case Outcome.NotPossible(var detail) ->
                    throw new ProblemException(OrderProblem.NOT_WITHDRAWABLE, detail);
        };
    }

    /// An order's returns and return deadline.
    ///
    /// @param until the end of the withdrawal period; absent until delivery or pick-up is recorded
    /// @param lateRequestsUntil until when late requests are recorded; absent if `until` is
    /// @param dispatched whether the order has left the shop, so that there are bottles to send
    ///   back
    /// @param returns the order's returns, oldest first
    /// @param returnable the items that are neither refunded nor in a return
    /// @param withdrawals the lines of all of these returns
    /// @param statements the order's withdrawal statements; only for its customer and `SUPPORT`
    record Withdrawals(
            @Nullable Instant until,
            @Nullable Instant lateRequestsUntil,
            boolean dispatched,
            List<ReturnView> returns,
            List<ReturnItem> returnable,
            List<Withdrawal> withdrawals,
            @Nullable List<WithdrawalStatement> statements) {}

    /// A request to return units of one wine.
    ///
    /// @param productId the product ID
    /// @param quantity the number of units to return
    /// @param reason the return reason; defaults to `CHANGED_MIND`
    record Bottles(
            @NotNull UUID productId,
            @Min(1) @Max(999) int quantity,
            @Nullable WithdrawalReason reason)
            implements StrictBody {}

    /// A request to return all that is left of an order.
    ///
    /// @param reason the return reason; defaults to `CHANGED_MIND`
    record WholeOrderReturn(@Nullable WithdrawalReason reason) implements StrictBody {}

    /// A request to decline a return.
    ///
    /// @param message the explanation sent to the customer
    record WithdrawalRejection(@NotBlank @Size(max = 500) String message) implements StrictBody {}

    /// A request to receive returned items.
    ///
    /// @param restock whether to return the items to stock
    /// @param quantity the units received; defaults to all. Any remainder becomes another line
    /// @param deduction the amount to withhold from the refund, in minor units of the shop's
    ///   currency
    /// @param message a message for the customer, shown on the order page and in the refund email
    /// @param reason the corrected return reason, which replaces the customer's
    record WithdrawalReceipt(
            @NotNull Boolean restock,
            @Nullable @Min(1) @Max(999) Integer quantity,
            @Nullable @Min(0) Long deduction,
            @Nullable @Size(max = 500) String message,
            @Nullable WithdrawalReason reason)
            implements StrictBody {

        Receipt toReceipt(UUID id) {
            var line = new ReturnReceipt.ReceivedLine(id, restock, quantity, reason);
            return new ReturnReceipt(List.of(line), deduction, message, false).toReceipt();
        }
    }
}
