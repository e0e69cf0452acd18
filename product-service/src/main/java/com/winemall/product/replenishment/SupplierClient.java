package com.winemall.product.replenishment;

/// The supplier of all products.
public interface SupplierClient {

    /// Places an order under the request's id. The supplier treats a repeated id as the same order.
    Answer order(Replenishment request);

    sealed interface Answer {}

    /// The supplier will deliver.
    record Accepted() implements Answer {}

    /// The supplier will never take this order.
    record Refused(String reason) implements Answer {}

    /// The supplier may have taken the order or not.
    record Failed(String reason) implements Answer {}

    /// The supplier was not called, because other calls have failed.
    record NotCalled() implements Answer {}
}
