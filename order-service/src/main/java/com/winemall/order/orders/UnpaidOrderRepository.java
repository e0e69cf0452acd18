package com.winemall.order.orders;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.PromoCode;
import com.winemall.order.orders.core.order.Order;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What customers have ordered and not paid.
public interface UnpaidOrderRepository {

    /// Locks these customers until the end of the transaction, so that each of them places one
    /// order at a time, on all instances.
    void lock(Set<CustomerId> customers);

    /// @param lapsedMax how many orders may end unpaid
    /// @param since the cut-off time; orders that ended unpaid earlier are ignored
    /// @return customers without such orders are left out
    Map<CustomerId, Unpaid> of(Set<CustomerId> customers, int lapsedMax, Instant since);

    /// Like [#of], but counts only the orders that were to be paid at pick-up or by transfer,
    /// including those of sales.
    Unpaid withOfflinePayment(CustomerId customer, int lapsedMax, Instant since);

    /// Like [#lock], for the unconfirmed customers of these client networks.
    void lockNetworks(Set<String> networks);

    /// Like [#of], for all unconfirmed customers of a client network together.
    Unpaid ofNetwork(String network, int lapsedMax, Instant since);

    /// Returns the promo code of each unpaid order in [#ofNetwork] that has one.
    List<PromoCode> unpaidPromoCodesOfNetwork(String network);

    /// Records that unconfirmed customers have placed these orders from a client network.
    void addToNetwork(String network, List<Order> orders);

    /// @return the units in the waiting and undecided backorders of these customers
    Map<CustomerAndProduct, Integer> backorderedBy(Set<CustomerId> customers);

    /// @param bottles the bottles and items of goods in pending or payable orders
    /// @param lapsedAt when the first of the last `lapsedMax` unpaid orders ended; absent if there
    ///   were fewer
    record Unpaid(Bottles bottles, @Nullable Instant lapsedAt) {

        public static final Unpaid NOTHING = new Unpaid(Bottles.NONE, null);
    }

    record CustomerAndProduct(CustomerId customerId, ProductId productId) {}
}
