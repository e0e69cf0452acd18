package com.winemall.order.sales;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.order.sales.core.allocation.AllocationRequest;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The stored requests of releases. Those of an allocation are part of its shares.
public interface AllocationRequestRepository {

    /// Returns whether the customer has an order of the release that has not ended.
    boolean canRequest(SaleId release, CustomerId customer);

    /// Stores a request. A second request changes the quantity of the first one, which keeps its
    /// place.
    ///
    /// @return false if the first one was granted
    boolean put(AllocationRequest request);

    /// Removes a request unless it was granted.
    void remove(SaleId release, CustomerId customer);

    Optional<AllocationRequest> find(SaleId release, CustomerId customer);

    /// Lists the open requests and then the granted ones, each in the order in which they were
    /// made. The requests of former customers are left out.
    ///
    /// @param after the id of the request before the first one; null for the start
    List<AllocationRequest> page(SaleId release, @Nullable UUID after, long offset, int size);

    long count(SaleId release);

    /// Locks a request. Returns empty if there is no such request, or it belongs to a former
    /// customer.
    Optional<AllocationRequest> lock(SaleId release, UUID id);

    /// Stores requests that were decided, whether or not they got units. The release does not
    /// consider them again, so if the order for a request is rejected, only staff can grant that
    /// request again.
    void storeDecided(List<AllocationRequest> requests);

    /// Reopens the requests that these orders were placed for, so that staff can grant them again.
    void reopen(Collection<OrderId> orders);
}
