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

/// order-service's part in the repair of an order.
@ReadTimeout(seconds = 45)
public interface OrderRepairApi {

    @GetExchange("/repairs/orders/{id}")
    OrderAndMoney find(@PathVariable UUID id);

    /// Makes the order follow the provider's record of its money. Answers 409 if it cannot be kept.
    @PostExchange("/repairs/orders/{id}/keeping")
    void keep(@PathVariable UUID id, @Valid @RequestBody KeepOrder body);

    /// Cancels the order, and returns its money. Answers 409 if it cannot end any more.
    @PostExchange("/repairs/orders/{id}/end")
    void end(@PathVariable UUID id, @Valid @RequestBody EndOrder body);

    /// @param order absent if order-service does not have it
    /// @param atProvider the money that the provider has reserved, or taken and not refunded, in
    ///   minor units
    record OrderAndMoney(@Nullable KnownOrder order, long atProvider) {}

    /// @param refunded the units that the stock has taken back, and the order still has
    record KeepOrder(@NotNull List<OrderLine> refunded, boolean restocked) {}

    /// @param customerId absent if the order is lost, and no service knows its customer
    /// @param lines of an order that is lost
    /// @param message for the customer
    record EndOrder(
            @Nullable CustomerId customerId,
            @NotNull List<OrderLine> lines,
            @NotNull String message) {}
}
