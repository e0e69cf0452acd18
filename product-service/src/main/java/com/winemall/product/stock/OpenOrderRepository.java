package com.winemall.product.stock;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Orders that have units of a product or wait for them, until they are sent.
public interface OpenOrderRepository {

    /// The oldest thousand that are unpaid, backordered, or paid and not sent yet.
    List<OrderId> all(ProductId productId);

    /// The oldest thousand that have units and are not paid.
    List<OrderId> unpaid(ProductId productId);

    /// Ignores progress that is older than what is stored.
    ///
    /// @param progress the updates, at most one per order
    void store(Collection<Progress> progress);

    /// Stores the progress whatever the version of the stored one is.
    void replace(Progress progress);

    /// @param version the order version
    /// @param sent whether the order was shipped or collected; false if the shipment was undone
    /// @param sentAt the shipping time; null if the order was not sent, or the time is not known
    record Progress(OrderId orderId, long version, boolean sent, @Nullable Instant sentAt) {}
}
