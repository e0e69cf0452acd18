package com.winemall.audit.order;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderLine;
import com.winemall.starter.clients.ReadTimeout;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.PostExchange;

/// Internal order-service API for order repairs.
@ReadTimeout(seconds = 45)
public interface OrderRepairApi {

    @GetExchange("/repairs/orders/{id}")
    OrderAndMoney find(@PathVariable UUID id);

    /// Reconciles the order with the payment provider's records. Responds with 409 if it cannot be
    /// kept.
    @PostExchange("/repairs/orders/{id}/keeping")
    void keep(@PathVariable UUID id, @Valid @RequestBody KeepOrder body);

    /// Cancels and refunds the order. Responds with 409 if it can no longer be cancelled.
    @PostExchange("/repairs/orders/{id}/end")
    void end(@PathVariable UUID id, @Valid @RequestBody EndOrder body);

    /// @param order the order; absent if order-service does not have it
    /// @param atProvider the amount that the provider has authorised, or captured and not refunded,
    ///   in minor units
    record OrderAndMoney(@Nullable OrderSnapshot order, long atProvider) {}

    /// @param refunded the units that were returned to the stock, although the order still has them
    record KeepOrder(@NotNull List<OrderLine> refunded, boolean restocked) {}

    /// @param customerId the customer ID; absent if the order is lost, and no service knows its
    ///   customer
    /// @param lines the lines of a lost order
    /// @param message the message for the customer
    record EndOrder(
            @Nullable CustomerId customerId,
            @NotNull List<OrderLine> lines,
            @NotNull String message) {}
}
