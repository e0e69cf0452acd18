package com.winemall.order.orders;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.PaymentMethod;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.spreadsheets.DateRange;
import java.text.Normalizer;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The orders of all customers, in the order in which they were stored. A client that continues
/// after the last order it received sees each order exactly once, even while new orders are placed.
public interface OrderListRepository {

    /// @param after the list starts behind this order; null for its start
    List<Order> page(Search search, @Nullable OrderId after, long offset, int size);

    /// Returns a page of the list in reverse. A client that reads it this way misses the orders
    /// that are placed while it reads.
    ///
    /// @param after the page starts with the order that was stored before this one; null to start
    ///   with the newest
    List<Order> newestFirst(Search search, @Nullable OrderId after, long offset, int size);

    /// @param max the number of orders at which counting stops
    long count(Search search, long max);

    /// Returns the orders that wait in a store under this code. That is usually one order, but
    /// codes are not unique.
    List<Order> findByPickupCode(String pickupCode);

    /// Returns the orders in the order in which they were stored.
    ///
    /// @param method the payment method, or null for both offline methods
    List<Order> withOfflinePayment(
            OpenMoney state, @Nullable PaymentMethod method, long offset, int size);

    long countWithOfflinePayment(OpenMoney state, @Nullable PaymentMethod method);

    /// Returns the orders that were sent under any of these tracking numbers, and have changed
    /// since a time.
    ///
    /// @param numbers the tracking numbers, in upper case without spaces or hyphens
    List<Order> findByTrackingNumbers(Set<String> numbers, Instant since);

    /// Returns the orders that match each name. Names that match no order are left out.
    ///
    /// @param names the order IDs or their last eight characters, in lower case
    Map<String, List<OrderId>> findIdsByIdOrNumber(Set<String> names);

    /// @param status the status filter, or null for all statuses
    /// @param text the id of an order or its last eight characters, the id of a customer, a product
    ///   or a sale, a promo code, a tracking number, or a part of a wine's name; null for all. The
    ///   numbers of orders and parcels may have any separators, and may stand inside a longer text.
    /// @param placed the days on which the orders were placed
    /// @param refunded the filter on [Order#isRefunded], or null for all orders
    record Search(
            @Nullable OrderStatus status,
            @Nullable String text,
            DateRange placed,
            @Nullable Boolean refunded) {

        public Search {
            text =
                    text == null || text.isBlank()
                            ? null
                            : Normalizer.normalize(text.strip(), Normalizer.Form.NFC)
                                    .toLowerCase(Locale.ROOT);
        }
    }

    /// What is still open about an offline payment.
    enum OpenMoney {
        /// The order is NOTPAYED.
        AWAITED,
        /// An entry that had paid the order was withdrawn.
        MISSING,
        /// Staff have to repay an overpayment.
        SURPLUS
    }
}
