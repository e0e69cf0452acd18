package com.winemall.order.orders.offline;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.orders.core.order.MoneyEntry;
import com.winemall.order.orders.core.order.MoneyEntry.Kind;
import com.winemall.order.orders.core.order.MoneyEntry.Means;
import com.winemall.order.orders.core.rules.FulfilmentRules.Outcome;
import com.winemall.order.orders.core.rules.OfflinePaymentRules;
import com.winemall.order.orders.queries.OrderListRepository;
import com.winemall.order.orders.web.FulfilmentResponseMapper;
import com.winemall.order.orders.web.NoStaffDecision;
import com.winemall.order.orders.web.OrderView;
import com.winemall.order.orders.web.OrderViewAssembler;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Positive;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Offline payments that staff receive in a store or by transfer, and repayments of a surplus.
@RestController
class MoneyEntryController {

    private final RecordMoneyHandler recording;
    private final OrderListRepository orders;
    private final OrderViewAssembler views;

    MoneyEntryController(
            RecordMoneyHandler recording, OrderListRepository orders, OrderViewAssembler views) {
        this.recording = recording;
        this.orders = orders;
        this.views = views;
    }

    /// @param state the balance to filter by: `AWAITED` (the order is unpaid), `MISSING` (the entry
    ///   that paid it was voided) or `SURPLUS` (overpaid)
    /// @param method the payment method to filter by
    @Operation(
            summary = "List outstanding offline payments",
            description =
                    """
                    Returns orders with an offline payment that is awaited, missing or overpaid,
                    oldest first.
                    """)
    @RolesAllowed({"CELLAR", "SUPPORT", "ACCOUNTING"})
    @GetMapping("/api/offline-payments")
    PageOf<OrderView> list(
            @RequestParam OrderListRepository.OpenMoney state,
            @RequestParam(required = false) @Nullable PaymentMethod method,
            @Valid Paging paging) {
        paging.rejectAfter();
        return PageOf.of(
                views.listForStaff(
                        Caller.current(),
                        orders.withOfflinePayment(state, method, paging.offset(), paging.size())),
                paging,
                () -> orders.countWithOfflinePayment(state, method));
    }

    /// @param id the order ID
    @Operation(
            summary = "Create a payment entry",
            description =
                    """
                    Records an offline payment or repayment. The order is paid once its entries
                    cover the total; any excess, or a payment for an ended order, is a surplus. The
                    client-generated `id` makes the request idempotent. Returns the order, waiting
                    up to 5 s while it is `PAYING`. From 50 entries on, an order accepts only an
                    entry that pays it.

                    Fails with `AMOUNT_DIFFERS` and the `expected` amount if a payment differs from
                    `missing` without `acceptDifference`, or if a repayment exceeds `surplus`.
                    A repayment fails with `ORDER_ON_HOLD` while a bank statement's reversal holds
                    the order. Void the reversed entry, or confirm that the money is still there
                    with `DELETE /api/orders/{id}/reversal-hold`.
                    """)
    @RolesAllowed({"CELLAR", "SUPPORT"})
    @NoStaffDecision
    @ProblemCodes({
        "403 OWN_ORDER",
        "404 ORDER_NOT_FOUND",
        "409 AMOUNT_DIFFERS",
        "409 FULFILMENT_NOT_POSSIBLE",
        "409 NO_OFFLINE_PAYMENT",
        "409 ORDER_ON_HOLD",
        "409 TOO_MANY_ENTRIES",
        "409 WRONG_STATUS"
    })
    @PostMapping("/api/orders/{id}/money-entries")
    OrderView record(Caller caller, @PathVariable UUID id, @Valid @RequestBody NewMoneyEntry body) {
        var entry = body.by(caller);
        return change(id, it -> it.record(entry, Boolean.TRUE.equals(body.acceptDifference())));
    }

    /// @param id the order ID
    /// @param entryId the payment entry ID
    @Operation(
            summary = "Void a payment entry",
            description =
                    """
                    Reverses a mistaken entry. If this leaves a paid order underpaid, it reverts to
                    `NOTPAYED` with a new `paymentDueAt`. An order that has been shipped or
                    collected, shares a box or has a refund keeps its status and gets an `UNPAID`
                    hold instead.
                    """)
    @RolesAllowed({"CELLAR", "SUPPORT"})
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "403 OWN_ORDER",
        "404 MONEY_ENTRY_NOT_FOUND",
        "404 ORDER_NOT_FOUND",
        "409 FULFILMENT_NOT_POSSIBLE",
        "409 WRONG_STATUS"
    })
    @DeleteMapping("/api/orders/{id}/money-entries/{entryId}")
    OrderView withdraw(Caller caller, @PathVariable UUID id, @PathVariable UUID entryId) {
        return change(id, it -> it.voidEntry(entryId, caller.name()));
    }

    /// @param id the order ID
    @Operation(
            summary = "Release a reversal hold",
            description =
                    """
                    Confirms that the order's money is still in the account, although a bank
                    statement has a reversal that matches it. Clears each entry's `reversedOn`, and
                    ends the `DISPUTE` hold unless the payment provider has an open dispute. If the
                    money is gone, void the entry instead.
                    """)
    @RolesAllowed("SUPPORT")
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "403 OWN_ORDER",
        "404 ORDER_NOT_FOUND",
        "409 NO_OFFLINE_PAYMENT"
    })
    @DeleteMapping("/api/orders/{id}/reversal-hold")
    OrderView releaseReversalHold(@PathVariable UUID id) {
        return change(id, OfflinePaymentRules::releaseReversalHold);
    }

    private OrderView change(UUID id, Function<OfflinePaymentRules, Outcome> rule) {
        return views.forStaff(
                Caller.current(),
                FulfilmentResponseMapper.orderOrThrow(id, recording.handle(new OrderId(id), rule)));
    }

    /// A request to record an offline payment or repayment.
    ///
    /// @param id a client-generated entry ID, which makes the request idempotent
    /// @param kind whether the money was received or paid back
    /// @param means how the money was paid
    /// @param amount the amount, in minor units of the shop's currency
    /// @param acceptDifference true to accept an amount that differs from the outstanding balance
    record NewMoneyEntry(
            @NotNull UUID id,
            @NotNull Kind kind,
            @NotNull Means means,
            @Positive @Max(MoneyEntry.AMOUNT_MAX) long amount,
            @Nullable Boolean acceptDifference)
            implements MoneyEntryForm {}
}
