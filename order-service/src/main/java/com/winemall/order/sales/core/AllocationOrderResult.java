package com.winemall.order.sales.core;

/// The result of a request for an order of an allocation.
public sealed interface AllocationOrderResult {

    record Placed(AllocationOrder draw) implements AllocationOrderResult {}

    record Refused(SaleRefusal why) implements AllocationOrderResult {}
}
