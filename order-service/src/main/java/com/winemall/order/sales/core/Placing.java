package com.winemall.order.sales.core;

/// The result of a request for an order of an allocation.
public sealed interface Placing {

    record Placed(Draw draw) implements Placing {}

    record Refused(Refusal why) implements Placing {}
}
