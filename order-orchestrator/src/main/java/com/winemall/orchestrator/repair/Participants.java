package com.winemall.orchestrator.repair;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.ReducedLine;
import com.winemall.contracts.SaleId;
import com.winemall.orchestrator.audit.Services;
import com.winemall.starter.audit.OrderTrace;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpMethod;

/// The parts that the other services take in the repair of an order. Each call can be repeated, and
/// throws [org.springframework.web.client.RestClientException] if it fails.
///
/// @param authorization the operator's header
record Participants(Services services, String authorization) {

    private static final String ORDERS = "order-service";
    private static final String PRODUCTS = "product-service";
    private static final String COUPONS = "coupon-service";

    OrderAndMoney find(OrderId id) {
        return services.get(ORDERS, path(id), authorization, OrderAndMoney.class);
    }

    /// Combines what the services other than order-service know about an order.
    OrderTrace trace(OrderId id) {
        var stock = traceIn(PRODUCTS, "/repairs/holds/" + id);
        var coupon = traceIn(COUPONS, "/repairs/redemptions/" + id);
        var customer =
                Stream.of(stock, coupon, traceIn("notification-service", "/repairs/mails/" + id))
                        .flatMap(it -> Stream.ofNullable(it.customerId()))
                        .findFirst();
        return new OrderTrace(customer.orElse(null), stock.lines(), coupon.couponCode());
    }

    private OrderTrace traceIn(String service, String target) {
        return services.get(service, target, authorization, OrderTrace.class);
    }

    /// Returns the last orders that have got units of a wine, the newest first.
    ///
    /// @param sale from which they got them; null for the shelf
    List<OrderId> buyers(ProductId wine, @Nullable SaleId sale) {
        var target =
                "/repairs/products/" + wine + "/buyers" + (sale == null ? "" : "?eventId=" + sale);
        return Stream.of(services.get(PRODUCTS, target, authorization, UUID[].class))
                .map(OrderId::new)
                .toList();
    }

    /// @param displaced the orders that give up their units for this one
    StockOutcome restoreStock(KnownOrder order, List<OrderId> displaced, boolean isPreview) {
        var placed = order.placed();
        var command =
                new RestoreStock(
                        order.id(),
                        placed.customerId(),
                        placed.eventId(),
                        order.unitsLeft(),
                        displaced);
        return Objects.requireNonNull(
                post(PRODUCTS, "/repairs/stock?preview=" + isPreview, command, StockOutcome.class));
    }

    /// @return whether the order's redemption is missing and can be stored
    boolean restoreRedemption(KnownOrder order, boolean isPreview) {
        var code = order.placed().couponCode();
        if (code == null || order.couponDiscount() == 0) {
            return false;
        }
        var body = Map.of("couponCode", code, "discount", order.couponDiscount());
        return Boolean.TRUE.equals(
                post(
                        COUPONS,
                        "/repairs/redemptions/" + order.id() + "?preview=" + isPreview,
                        body,
                        Boolean.class));
    }

    void keepOrder(OrderId id, StockOutcome stock) {
        post(
                ORDERS,
                path(id) + "/keeping",
                Map.of("refunded", stock.givenUp(), "restocked", stock.restocked()),
                Void.class);
    }

    /// @param customer null if no service knows the customer; only the money is returned then
    void endOrder(
            OrderId id, @Nullable CustomerId customer, List<OrderLine> lines, String message) {
        post(ORDERS, path(id) + "/end", new EndOrder(customer, lines, message), Void.class);
    }

    private <T> @Nullable T post(String service, String target, Object body, Class<T> type) {
        return services.send(HttpMethod.POST, service, target, authorization, body, type).getBody();
    }

    private static String path(OrderId id) {
        return "/repairs/orders/" + id;
    }

    /// @param order null if order-service does not have it
    /// @param atProvider the money that the provider has for it, in minor units
    record OrderAndMoney(@Nullable KnownOrder order, long atProvider) {}

    /// What product-service does to agree with an order. It does nothing if units are missing.
    ///
    /// @param sold the units that leave the stock for the order
    /// @param takenBack the units that the stock still counts as the order's
    /// @param missing the units that are not free
    /// @param givenUp the units that the stock has taken back already, although the order has them
    /// @param restocked whether those are for sale again
    record StockOutcome(
            List<OrderLine> sold,
            List<OrderLine> takenBack,
            List<OrderLine> missing,
            List<OrderLine> givenUp,
            boolean restocked) {}

    private record RestoreStock(
            OrderId orderId,
            CustomerId customerId,
            @Nullable SaleId eventId,
            List<ReducedLine> lines,
            List<OrderId> displaced) {}

    private record EndOrder(
            @Nullable CustomerId customerId, List<OrderLine> lines, String message) {}
}
