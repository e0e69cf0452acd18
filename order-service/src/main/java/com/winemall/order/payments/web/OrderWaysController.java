package com.winemall.order.payments.web;

import com.winemall.contracts.WayToPay;
import com.winemall.order.orders.Orders;
import com.winemall.order.orders.web.OfferedWays;
import com.winemall.order.orders.web.OrderAccess;
import com.winemall.settings.BankAccount;
import com.winemall.settings.CurrentSettings;
import com.winemall.starter.web.Caller;
import io.swagger.v3.oas.annotations.Operation;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

@RestController
class OrderWaysController {

    private final Orders orders;
    private final OfferedWays offered;
    private final CurrentSettings settings;

    OrderWaysController(Orders orders, OfferedWays offered, CurrentSettings settings) {
        this.orders = orders;
        this.offered = offered;
        this.settings = settings;
    }

    @Operation(summary = "List the ways in which the caller may pay an order")
    @GetMapping("/api/orders/{id}/ways-to-pay")
    OrderWays list(Caller caller, @PathVariable UUID id) {
        var order = OrderAccess.asCustomer(orders, caller, id);
        var ways = offered.of(order, caller.groups());
        var chosen = order.directPayment();
        boolean needsAccount =
                ways.contains(WayToPay.TRANSFER)
                        || (chosen != null && chosen.way() == WayToPay.TRANSFER);
        return new OrderWays(
                ways.stream().map(this::withTime).toList(),
                needsAccount ? settings.get().waysToPay().account() : null);
    }

    private OrderWay withTime(WayToPay way) {
        return new OrderWay(
                way, way == WayToPay.PROVIDER ? null : settings.get().waysToPay().timeFor(way));
    }

    /// @param account present if a transfer is offered or was chosen
    record OrderWays(List<OrderWay> ways, @Nullable BankAccount account) {}

    /// @param within the time to pay in this way; absent if the order's deadline stays
    record OrderWay(WayToPay way, @Nullable Duration within) {}
}
