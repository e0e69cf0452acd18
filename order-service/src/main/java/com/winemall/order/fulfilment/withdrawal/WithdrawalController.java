package com.winemall.order.fulfilment.withdrawal;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.order.fulfilment.withdrawal.WithdrawHandler.Outcome;
import com.winemall.order.fulfilment.withdrawal.Withdrawal.Status;
import com.winemall.order.orders.Orders;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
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

    private final WithdrawHandler handler;
    private final Withdrawals withdrawals;
    private final Orders orders;

    WithdrawalController(WithdrawHandler handler, Withdrawals withdrawals, Orders orders) {
        this.handler = handler;
        this.withdrawals = withdrawals;
        this.orders = orders;
    }

    @Operation(summary = "List the returns of an order")
    @GetMapping("/api/orders/{id}/withdrawals")
    OfOrder ofOrder(Caller caller, @PathVariable UUID id) {
        var order =
                orders.find(new OrderId(id))
                        .filter(it -> caller.isStaff() || it.customerId().equals(caller.id()))
                        .orElseThrow(() -> OrderProblem.notFound(id));
        return new OfOrder(handler.periodOf(order).end(), withdrawals.of(order.id()));
    }

    @Operation(summary = "Announce that bottles are given back")
    @PostMapping("/api/orders/{id}/withdrawals")
    @ResponseStatus(HttpStatus.CREATED)
    Withdrawal request(Caller caller, @PathVariable UUID id, @Valid @RequestBody Bottles body) {
        return done(
                handler.request(
                        new OrderId(id),
                        caller.id(),
                        new ProductId(body.productId()),
                        body.quantity()));
    }

    /// Lists the withdrawals of all customers for staff, the oldest first.
    @Operation(summary = "List the returns of all orders")
    @GetMapping("/api/withdrawals")
    PageOf<Withdrawal> all(
            @RequestParam(defaultValue = "REQUESTED") Status status, @Valid Paging paging) {
        return withdrawals.page(status, paging);
    }

    /// Records that staff have received the bottles, and refunds them.
    @Operation(summary = "Receive returned bottles, and refund them")
    @PostMapping("/api/withdrawals/{id}/receipt")
    Withdrawal takeBack(@PathVariable UUID id, @Valid @RequestBody Receipt body) {
        return done(handler.takeBack(id, body.restock()));
    }

    /// The customer keeps the bottles, or staff cannot take them back.
    @Operation(summary = "End a return without a refund")
    @DeleteMapping("/api/withdrawals/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void end(Caller caller, @PathVariable UUID id) {
        done(handler.end(id, order -> caller.isStaff() || order.customerId().equals(caller.id())));
    }

    private static Withdrawal done(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Done(var withdrawal) -> withdrawal;
            case Outcome.NotFound _ ->
                    throw new ProblemException(
                            CommonProblem.NOT_FOUND, "There is no such order or withdrawal");
            case Outcome.NotPossible(var detail) ->
                    throw new ProblemException(NOT_WITHDRAWABLE, detail);
        };
    }

    /// @param until the end of the withdrawal period; absent until the order's receipt is recorded
    @Schema(name = "Withdrawals")
    record OfOrder(@Nullable Instant until, List<Withdrawal> withdrawals) {}

    record Bottles(@NotNull UUID productId, @Min(1) @Max(999) int quantity) {}

    @Schema(name = "WithdrawalReceipt")
    record Receipt(@NotNull Boolean restock) {}
}
