package com.winemall.order.fulfilment.withdrawal;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.ReturnReason;
import com.winemall.order.orders.OrderBatches;
import com.winemall.order.orders.Orders;
import com.winemall.order.orders.ShopCalendar;
import com.winemall.order.orders.Withdrawals;
import com.winemall.order.orders.core.LockedOrder;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.returns.Withdrawal;
import com.winemall.order.orders.core.returns.Withdrawal.Status;
import com.winemall.order.orders.core.returns.WithdrawalPeriod;
import com.winemall.order.orders.core.returns.WithdrawalRules;
import com.winemall.order.orders.core.returns.WithdrawalRules.Outcome;
import com.winemall.order.orders.web.CustomerAction;
import com.winemall.order.orders.web.OrderAccess;
import com.winemall.settings.CurrentSettings;
import com.winemall.starter.security.AccessRules;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.StrictBody;
import com.winemall.tokens.Role;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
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

@RestController
class WithdrawalController {

    private static final Problem NOT_WITHDRAWABLE =
            new Problem("NOT_WITHDRAWABLE", 409, "The wine cannot be given back");

    private final OrderBatches batches;
    private final Withdrawals withdrawals;
    private final Orders orders;
    private final CurrentSettings settings;
    private final ShopCalendar calendar;

    WithdrawalController(
            OrderBatches batches,
            Withdrawals withdrawals,
            Orders orders,
            CurrentSettings settings,
            ShopCalendar calendar) {
        this.batches = batches;
        this.withdrawals = withdrawals;
        this.orders = orders;
        this.settings = settings;
        this.calendar = calendar;
    }

    @Operation(
            summary = "List the returns of an order",
            description =
                    """
                    The order's customer and staff can read them. `until` is the deadline for
                    further withdrawals.
                    """)
    @RolesAllowed(AccessRules.ANY_TOKEN)
    @ProblemCodes("404 ORDER_NOT_FOUND")
    @GetMapping("/api/orders/{id}/withdrawals")
    OfOrder ofOrder(Caller caller, @PathVariable UUID id) {
        var order = OrderAccess.asCustomerOrStaff(orders, caller, id);
        return new OfOrder(
                WithdrawalPeriod.of(order, settings.get().law(), calendar.closedDays()).end(),
                List.copyOf(withdrawals.of(Set.of(order.id()))));
    }

    @Operation(
            summary = "Announce that bottles are given back",
            description =
                    """
                    The order's customer asks to return wine that was shipped or collected. `reason`
                    is `CHANGED_MIND` (the default), or one of the shop's faults: `DAMAGED`,
                    `FAULTY` and `WRONG_WINE`. There is no deadline until the delivery is recorded.
                    A mail confirms the withdrawal with its date and time.
                    """)
    @RolesAllowed("CUSTOMER")
    @CustomerAction
    @ProblemCodes({"403 CONFLICT_OF_INTEREST", "404 NOT_FOUND", "409 NOT_WITHDRAWABLE"})
    @PostMapping("/api/orders/{id}/withdrawals")
    @ResponseStatus(HttpStatus.CREATED)
    Withdrawal request(Caller caller, @PathVariable UUID id, @Valid @RequestBody Bottles body) {
        return done(
                batches.change(
                        new OrderId(id),
                        order -> order.customerId().equals(caller.id()),
                        it ->
                                it.withdrawals()
                                        .request(
                                                new ProductId(body.productId()),
                                                body.quantity(),
                                                Objects.requireNonNullElse(
                                                        body.reason(),
                                                        ReturnReason.CHANGED_MIND))));
    }

    /// Lists the withdrawals of all customers for staff, the oldest first.
    ///
    /// @param awaited true for all whose bottles have not come back, whatever their status
    @Operation(
            summary = "List the returns of all orders",
            description =
                    """
                    The oldest withdrawal comes first, and `status` is `REQUESTED` by default.
                    `awaited=true` lists all withdrawals whose bottles staff are still waiting for,
                    including those that were refunded in advance.
                    """)
    @RolesAllowed({"CELLAR", "SUPPORT", "ACCOUNTING"})
    @GetMapping("/api/withdrawals")
    PageOf<Withdrawal> all(
            @RequestParam(defaultValue = "REQUESTED") Status status,
            @RequestParam(defaultValue = "false") boolean awaited,
            @Valid Paging paging) {
        var wanted = awaited ? null : status;
        var page = withdrawals.page(wanted, paging.after(), paging.offset(), paging.size());
        return PageOf.of(page, paging, withdrawals.count(wanted));
    }

    /// Records that staff have received the bottles, or some of them, and refunds them unless that
    /// was done in advance.
    @Operation(
            summary = "Receive returned bottles, and refund them",
            description =
                    """
                    The bottles are refunded less the `deduction`, unless that was done in advance.
                    With a smaller `quantity`, the received bottles stay in the withdrawal with this
                    id, and the others become a withdrawal of their own. `reason` corrects the
                    customer's, but cannot change whose fault it was after a refund in advance.

                    After a change of mind, the rest may lose its coupon or its free delivery, but
                    it never costs more than keeping more of the bottles would. After a fault of the
                    shop, the rest keeps both.
                    """)
    @RolesAllowed({"CELLAR", "SUPPORT"})
    @ProblemCodes({"403 OWN_ORDER", "404 NOT_FOUND", "409 NOT_WITHDRAWABLE"})
    @PostMapping("/api/withdrawals/{id}/receipt")
    Withdrawal takeBack(@PathVariable UUID id, @Valid @RequestBody Receipt body) {
        return done(byStaff(id, it -> it.receive(id, body.toReceipt())));
    }

    /// The customer gets the reason by mail.
    @Operation(
            summary = "Refuse a return",
            description =
                    """
                    The withdrawal ends without a refund. The customer gets `message` by mail and in
                    the timeline.
                    """)
    @RolesAllowed({"CELLAR", "SUPPORT"})
    @ProblemCodes({"403 OWN_ORDER", "404 NOT_FOUND", "409 NOT_WITHDRAWABLE"})
    @PostMapping("/api/withdrawals/{id}/refusal")
    Withdrawal refuse(@PathVariable UUID id, @Valid @RequestBody Refusal body) {
        return done(byStaff(id, it -> it.refuse(id, body.message().strip())));
    }

    /// The customer keeps the bottles. If staff call this, they refuse the return without giving a
    /// reason.
    @Operation(
            summary = "End a return without a refund",
            description =
                    """
                    The order's customer or a member of staff can end it. If staff do, the customer
                    is told of a refusal without a reason.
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
                                ? it.withdrawals().end(id)
                                : it.withdrawals().refuse(id, null);
        done(orderOf(id).flatMap(order -> batches.change(order, mayEnd, rule)));
    }

    private Optional<Outcome> byStaff(UUID id, Function<WithdrawalRules, Outcome> rule) {
        return orderOf(id)
                .flatMap(order -> batches.change(order, it -> rule.apply(it.withdrawals())));
    }

    private Optional<OrderId> orderOf(UUID withdrawal) {
        return withdrawals.find(withdrawal).map(Withdrawal::orderId);
    }

    private static Withdrawal done(Optional<Outcome> outcome) {
        return switch (outcome.orElseThrow(
                () ->
                        new ProblemException(
                                CommonProblem.NOT_FOUND, "There is no such order or withdrawal"))) {
            case Outcome.Done(var withdrawal) -> withdrawal;

            case Outcome.NotPossible(var detail) ->
                    throw new ProblemException(NOT_WITHDRAWABLE, detail);
        };
    }

    /// @param until the end of the withdrawal period; absent until the order's receipt is recorded
    @Schema(name = "Withdrawals")
    record OfOrder(@Nullable Instant until, List<Withdrawal> withdrawals) {}

    /// @param reason a change of mind if absent
    record Bottles(
            @NotNull UUID productId, @Min(1) @Max(999) int quantity, @Nullable ReturnReason reason)
            implements StrictBody {}

    /// @param message the reason, for the customer
    @Schema(name = "WithdrawalRefusal")
    record Refusal(@NotBlank @Size(max = 500) String message) implements StrictBody {}

    /// @param restock whether the bottles are sold again
    /// @param quantity all that were announced if absent; the others become a withdrawal of their
    ///   own
    /// @param deduction from the refund, in minor units
    /// @param message for the customer, on the order's page and in the mail about the refund
    /// @param reason corrects the one that the customer has stated
    @Schema(name = "WithdrawalReceipt")
    record Receipt(
            @NotNull Boolean restock,
            @Nullable @Min(1) @Max(999) Integer quantity,
            @Nullable @Min(0) Long deduction,
            @Nullable @Size(max = 500) String message,
            @Nullable ReturnReason reason)
            implements StrictBody {

        Withdrawal.Receipt toReceipt() {
            return new Withdrawal.Receipt(
                    quantity,
                    Objects.requireNonNullElse(deduction, 0L),
                    restock,
                    message == null || message.isBlank() ? null : message.strip(),
                    reason);
        }
    }
}
