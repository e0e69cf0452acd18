package com.winemall.order.orders.web;

import com.winemall.contracts.ProductId;
import com.winemall.order.orders.OrderFactsReader;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.shop.SkuClient;
import com.winemall.starter.web.Caller;
import com.winemall.tokens.Role;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/// Builds the view of orders that fits the reader, with the actions that the reader can take. A
/// list has only the actions that apply, which keeps it small.
///
/// The methods `…WithSkus` give an API key the current SKUs, with one lookup per response. Orders
/// do not store them: a merchant often adds or corrects SKUs while orders are open, and a stored
/// one could by then belong to another vintage. People need none, so the console works without
/// product-service. Call these methods outside a transaction. They throw `SERVICE_UNAVAILABLE` if
/// the lookup fails, because a line without a SKU means that its wine has none.
@Component
public class OrderViewAssembler {

    private final SkuClient skus;
    private final OrderFactsReader facts;

    OrderViewAssembler(SkuClient skus, OrderFactsReader facts) {
        this.skus = skus;
        this.facts = facts;
    }

    /// The order's own customer gets the customer's view, and anybody else that of staff.
    public OrderView of(Caller reader, Order order) {
        return one(reader, order, !owns(reader, order), Map.of());
    }

    public OrderView withSkus(Caller reader, Order order) {
        return one(reader, order, !owns(reader, order), skusFor(reader, List.of(order)));
    }

    /// Returns the staff's view, even of the reader's own order.
    public OrderView forStaff(Caller reader, Order order) {
        return one(reader, order, true, Map.of());
    }

    public OrderView forStaffWithSkus(Caller reader, Order order) {
        return one(reader, order, true, skusFor(reader, List.of(order)));
    }

    public List<OrderView> listOwn(Caller customer, List<Order> orders) {
        return list(customer, orders, false, Map.of());
    }

    public List<OrderView> listForStaff(Caller reader, List<Order> orders) {
        return list(reader, orders, true, Map.of());
    }

    public List<OrderView> listForStaffWithSkus(Caller reader, List<Order> orders) {
        return list(reader, orders, true, skusFor(reader, orders));
    }

    /// Returns the views of the other orders in this order's box.
    public List<OrderView> inBoxWith(Caller reader, Order order, List<Order> others) {
        return list(reader, others, !owns(reader, order), skusFor(reader, others));
    }

    /// Returns the views that are pushed to the orders' customers. Only an order in a box can cost
    /// a query, which covers all of them.
    public List<OrderView> toPush(List<Order> orders) {
        var known = facts.about(orders);
        return orders.stream()
                .map(it ->
                        OrderView.view(
                                it,
                                false,
                                false,
                                Map.of(),
                                ActionReader.customerOf(it).applicableActionsOn(it, known)))
                .toList();
    }

    /// Staff also see the entries of money in their own orders, such as the trial order.
    private OrderView one(
            Caller reader, Order order, boolean forStaff, Map<ProductId, String> found) {
        var actions = ActionReader.of(reader).allActionsOn(order, facts.about(List.of(order)));
        return OrderView.view(order, forStaff, reader.isStaff(), found, actions);
    }

    private List<OrderView> list(
            Caller reader, List<Order> orders, boolean forStaff, Map<ProductId, String> found) {
        var known = facts.about(orders);
        var actions = ActionReader.of(reader);
        boolean showsLedger = reader.isStaff();
        return orders.stream()
                .map(it ->
                        OrderView.view(
                                it,
                                forStaff,
                                showsLedger,
                                found,
                                actions.applicableActionsOn(it, known)))
                .toList();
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
