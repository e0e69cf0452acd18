package com.winemall.order.orders.web;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.WayToPay;
import com.winemall.order.orders.SaleWays;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.PaymentProvider;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.OfferedWay;
import com.winemall.starter.web.ProblemException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// The ways of paying that a customer may choose now. A way that was chosen earlier stays valid
/// when the merchant turns it off.
@Component
public class OfferedWays {

    private final CurrentSettings settings;
    private final SaleWays sales;
    private final PaymentProvider provider;

    OfferedWays(CurrentSettings settings, SaleWays sales, PaymentProvider provider) {
        this.settings = settings;
        this.sales = sales;
        this.provider = provider;
    }

    /// Returns the ways for an order outside a sale.
    public Set<WayToPay> ofShop(Set<CustomerGroupId> groups) {
        return settings.get().waysFor(groups, List.of(), provider.isSetUp());
    }

    /// Ignores whether the order is to be collected, because the customer can still change that.
    ///
    /// @param groups those of the order's customer
    public Set<WayToPay> of(Order order, Set<CustomerGroupId> groups) {
        return settings.get().waysFor(groups, waysOfSale(order), provider.isSetUp());
    }

    /// @throws ProblemException `WAY_NOT_OFFERED`
    public void require(WayToPay way, Order order, Set<CustomerGroupId> groups) {
        requireAmong(of(order, groups), way);
    }

    private static void requireAmong(Set<WayToPay> offered, WayToPay way) {
        if (!offered.contains(way)) {
            throw new ProblemException(
                    OrderProblem.WAY_NOT_OFFERED,
                    "Choose among " + offered,
                    Map.of("ways", offered));
        }
    }

    /// Like [#require], for staff who choose for a caller. They decide about the customer, so a way
    /// for any group counts.
    public void requireForStaff(WayToPay way, Order order) {
        var shop = settings.get();
        var ofSale = waysOfSale(order);
        var groups =
                Stream.concat(shop.waysToPay().offered().stream(), ofSale.stream())
                        .flatMap(it -> it.groupIds().stream())
                        .map(CustomerGroupId::new)
                        .collect(Collectors.toSet());
        requireAmong(shop.waysFor(groups, ofSale, provider.isSetUp()), way);
    }

    private List<OfferedWay> waysOfSale(Order order) {
        var sale = order.saleId();
        return sale == null ? List.of() : sales.waysOf(sale);
    }
}
