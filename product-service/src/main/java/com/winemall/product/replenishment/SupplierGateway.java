package com.winemall.product.replenishment;

/// The supplier of all products.
public interface SupplierGateway {

    /// Places an order under the request's id. The factory treats a repeated id as the same order.
    Answer order(Replenishment request);

    sealed interface Answer {}

    /// The factory will deliver.
    record Accepted() implements Answer {}

    /// The factory will never take this order.
    record Refused(String reason) implements Answer {}

    /// The factory may have taken the order or not.
    record Failed(String reason) implements Answer {}

    /// The factory was not called, because other calls have failed.
    record NotCalled() implements Answer {}
}
