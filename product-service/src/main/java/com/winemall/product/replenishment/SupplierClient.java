package com.winemall.product.replenishment;

/// The supplier of all products.
public interface SupplierClient {

    /// Places an order under the request's id. The supplier treats a repeated id as the same order.
    Result order(Replenishment request);

    sealed interface Result {}

    /// The supplier will deliver.
    record Accepted() implements Result {}

    /// The supplier will never take this order.
    record Rejected(String reason) implements Result {}

    /// The supplier may have taken the order or not.
    record Failed(String reason) implements Result {}

    /// The supplier was not called, because other calls have failed.
    record CircuitOpen() implements Result {}
}
