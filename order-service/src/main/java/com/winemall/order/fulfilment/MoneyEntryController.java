package com.winemall.order.fulfilment;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.PaymentMethod;
import com.winemall.order.orders.OrderList;
import com.winemall.order.orders.core.fulfilment.FulfilmentRules.Outcome;
import com.winemall.order.orders.core.offlinepayments.MoneyEntry;
import com.winemall.order.orders.core.offlinepayments.MoneyEntry.Kind;
import com.winemall.order.orders.core.offlinepayments.MoneyEntry.Means;
import com.winemall.order.orders.core.offlinepayments.OfflinePaymentRules;
import com.winemall.order.orders.web.MoneyEntryForm;
import com.winemall.order.orders.web.NoStaffDecision;
import com.winemall.order.orders.web.OrderView;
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

/// The money that staff receive at the counter or by transfer, and the surplus that they give back.
@RestController
class MoneyEntryController {

    private final RecordMoneyHandler recording;
    private final OrderList orders;

    MoneyEntryController(RecordMoneyHandler recording, OrderList orders) {
        this.recording = recording;
        this.orders = orders;
    }

    @Operation(
            summary = "List the orders whose money is awaited, missing or to be given back",
            description =
                    """
                    These orders have an offline payment, and the oldest comes first. `state` is
                    `AWAITED` (the order is `NOTPAYED`), `MISSING` (an entry that had paid the order
                    was withdrawn) or `SURPLUS`.
                    """)
    @RolesAllowed({"CELLAR", "SUPPORT", "ACCOUNTING"})
    @GetMapping("/api/direct-payments")
    PageOf<OrderView> list(
            @RequestParam OrderList.OpenMoney state,
            @RequestParam(required = false) @Nullable PaymentMethod way,
            @Valid Paging paging) {
        paging.refuseAfter();
        return PageOf.of(
                orders.withOfflinePayment(state, way, paging.offset(), paging.size()).stream()
                        .map(OrderView::forStaff)
                        .toList(),
                paging,
                () -> orders.countWithOfflinePayment(state, way));
    }

    /// The order is paid once its entries cover its total. Money beyond that, or for an order that
    /// has ended, is a surplus.
    @Operation(
            summary = "Record money that was received or given back",
            description =
                    """
                    The client makes the UUID `id`, and the same one again has no effect. The answer
                    has the order, after up to 5 s if it is `PAYING`. An order can have 50 entries.
                    `AMOUNT_DIFFERS` has `expected`, and means that the amount received is not
                    `missing` and `acceptDifference` is not true, or that more than `surplus` is
                    given back.
                    """)
    @RolesAllowed({"CELLAR", "SUPPORT"})
    @NoStaffDecision
    @ProblemCodes({
        "403 OWN_ORDER",
        "404 ORDER_NOT_FOUND",
        "409 AMOUNT_DIFFERS",
        "409 FULFILMENT_NOT_POSSIBLE",
        "409 NO_DIRECT_PAYMENT",
        "409 TOO_MANY_ENTRIES",
        "409 WRONG_STATUS"
    })
    @PostMapping("/api/orders/{id}/money-entries")
    OrderView record(Caller caller, @PathVariable UUID id, @Valid @RequestBody NewMoneyEntry body) {
        var entry = body.by(caller);
        return change(id, it -> it.record(entry, Boolean.TRUE.equals(body.acceptDifference())));
    }

    /// An order that the entry has paid is NOTPAYED again. If it has left the shop, shares a box or
    /// has a refund, it keeps its status, and is on hold until its money is recorded.
    @Operation(
            summary = "Withdraw an entry of money that was a mistake",
            description =
                    """
                    The entry no longer counts. A paid order that then lacks money is `NOTPAYED`
                    again, with a new `paymentDueAt`. If it has left the shop, shares a box or has a
                    refund, it keeps its status, and has the `hold` `UNPAID`.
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
        return change(id, it -> it.withdraw(entryId, caller.name()));
    }

    private OrderView change(UUID id, Function<OfflinePaymentRules, Outcome> rule) {
        return OrderView.forStaff(
                FulfilmentAnswers.done(id, recording.handle(new OrderId(id), rule)));
    }

    /// @param id is made by the client; the same id again records nothing
    /// @param amount in minor units
    /// @param acceptDifference true to record an amount that is not the missing one
    record NewMoneyEntry(
            @NotNull UUID id,
            @NotNull Kind kind,
            @NotNull Means means,
            @Positive @Max(MoneyEntry.AMOUNT_MAX) long amount,
            @Nullable Boolean acceptDifference)
            implements MoneyEntryForm {}
}
