package com.winemall.orchestrator.repair;

import com.winemall.audit.order.CouponRepairApi;
import com.winemall.audit.order.CouponRepairApi.LostRedemption;
import com.winemall.audit.order.EmailTraceApi;
import com.winemall.audit.order.OrderRepairApi;
import com.winemall.audit.order.OrderRepairApi.EndOrder;
import com.winemall.audit.order.OrderRepairApi.KeepOrder;
import com.winemall.audit.order.OrderRepairApi.OrderAndMoney;
import com.winemall.audit.order.OrderSnapshot;
import com.winemall.audit.order.OrderTrace;
import com.winemall.audit.order.RestoreStock;
import com.winemall.audit.order.StockRepairApi;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The client for the other services' steps in an order repair. Each request is idempotent, and
/// throws [org.springframework.web.client.RestClientException] on failure.
///
/// @param authorization the operator's `Authorization` header
record Participants(ServiceClientFactory clients, String authorization) {

    OrderAndMoney find(OrderId id) {
        return orders().find(id.value());
    }

    /// Combines what the services other than order-service know about an order.
    OrderTrace trace(OrderId id) {
        var stock = stock().trace(id.value());
        var coupon = coupons().trace(id.value());
        var customer =
                Stream.of(stock, coupon, emails().trace(id.value()))
                        .flatMap(it -> Stream.ofNullable(it.customerId()))
                        .findFirst();
        return new OrderTrace(customer.orElse(null), stock.lines(), coupon.promoCode());
    }

    /// Returns the most recent orders that hold units of a wine, newest first.
    ///
    /// @param sale the sale that supplied them; null for general stock
    List<OrderId> buyers(ProductId wine, @Nullable SaleId sale) {
        return stock().buyers(wine.value(), sale == null ? null : sale.value()).stream()
                .map(OrderId::new)
                .toList();
    }

    /// @param displaced the orders whose units are reassigned to this one
    RestoreStock.Outcome restoreStock(
            OrderSnapshot order, List<OrderId> displaced, boolean isPreview) {
        var placed = order.placed();
        var command =
                new RestoreStock(
                        order.id(),
                        placed.customerId(),
                        order.sales(),
                        order.unitsLeft(),
                        new LinkedHashSet<>(displaced));
        return stock().restore(command, isPreview);
    }

    /// @return whether the order's redemption is missing and can be stored
    boolean restoreRedemption(OrderSnapshot order, boolean isPreview) {
        var code = order.placed().promoCode();
        if (code == null || order.couponDiscount() == 0) {
            return false;
        }
        var redemption =
                new LostRedemption(
                        code,
                        order.couponDiscount(),
                        order.placed().customerId(),
                        order.placed().mailboxHash());
        return coupons().redeem(order.id().value(), redemption, isPreview);
    }

    void keepOrder(OrderId id, RestoreStock.Outcome stock) {
        orders().keep(id.value(), new KeepOrder(stock.alreadyReturned(), stock.restocked()));
    }

    /// @param customer the customer ID; null if no service knows it, in which case only the payment
    ///   is returned
    void endOrder(
            OrderId id, @Nullable CustomerId customer, List<OrderLine> lines, String message) {
        orders().end(id.value(), new EndOrder(customer, lines, message));
    }

    private OrderRepairApi orders() {
        return clients.withToken(OrderRepairApi.class, ShopService.ORDERS, authorization);
    }

    private StockRepairApi stock() {
        return clients.withToken(StockRepairApi.class, ShopService.PRODUCTS, authorization);
    }

    private CouponRepairApi coupons() {
        return clients.withToken(CouponRepairApi.class, ShopService.COUPONS, authorization);
    }

    private EmailTraceApi emails() {
        return clients.withToken(EmailTraceApi.class, ShopService.NOTIFICATIONS, authorization);
    }
}
