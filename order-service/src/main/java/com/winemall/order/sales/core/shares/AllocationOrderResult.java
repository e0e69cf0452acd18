package com.winemall.order.sales.core.shares;

import com.winemall.order.sales.core.allocation.AllocationOrder;
import com.winemall.order.sales.core.sale.SaleRejection;

/// The result of a request for an order of an allocation.
public sealed interface AllocationOrderResult {

    record Placed(AllocationOrder draw) implements AllocationOrderResult {}

    record Rejected(SaleRejection rejection) implements AllocationOrderResult {}
}
