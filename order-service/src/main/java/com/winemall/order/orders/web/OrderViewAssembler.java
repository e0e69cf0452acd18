package com.winemall.order.orders.web;

import com.winemall.contracts.ProductId;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.shop.SkuClient;
import com.winemall.starter.web.Caller;
import com.winemall.tokens.Role;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/// Builds the view of orders that fits the reader, with what an integration needs to fulfil them.
///
/// An API key gets the current SKUs, with one lookup per response. Orders do not store them: a
/// merchant often adds or corrects SKUs while orders are open, and a stored one could by then
/// belong to another vintage. People need none, so the console works without product-service.
///
/// Call it outside a transaction. All methods throw `SERVICE_UNAVAILABLE` if the lookup fails,
/// because a line without a SKU means that its wine has none.
@Component
public class OrderViewAssembler {

    private final SkuClient skus;

    OrderViewAssembler(SkuClient skus) {
        this.skus = skus;
    }

    public List<OrderView> forStaff(Caller reader, List<Order> orders) {
        var found = skusFor(reader, orders);
        return orders.stream().map(it -> OrderView.forStaff(it, found)).toList();
    }

    /// Like [#forStaff], but the order's own customer gets the customer's view.
    public OrderView forCustomerOrStaff(Caller reader, Order order) {
        return owns(reader, order)
                ? OrderView.of(order, reader)
                : forStaff(reader, List.of(order)).getFirst();
    }

    /// Returns the views of the other orders in this order's box.
    public List<OrderView> inBoxWith(Caller reader, Order order, List<Order> others) {
        return owns(reader, order)
                ? others.stream().map(it -> OrderView.of(it, reader)).toList()
                : forStaff(reader, others);
    }

    /// Every person's token has the role CUSTOMER, and no API key's does.
    public static boolean isApiKey(Caller reader) {
        return !reader.roles().contains(Role.CUSTOMER);
    }

    private Map<ProductId, String> skusFor(Caller reader, List<Order> orders) {
        if (!isApiKey(reader)) {
            return Map.of();
        }
        var wines =
                orders.stream()
                        .flatMap(it -> it.lines().stream())
                        .map(LineItem::productId)
                        .collect(Collectors.toSet());
        return skus.of(wines, Caller.currentAuthorization());
    }

    private static boolean owns(Caller reader, Order order) {
        return order.customerId().equals(reader.id());
    }
}
