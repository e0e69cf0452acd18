package com.winemall.starter;

import java.util.UUID;

/// Generates UUIDv7 IDs, which are time-ordered and so have good index locality.
///
/// An ID reveals its creation time, so secrets such as coupon codes must be random instead. Two IDs
/// from the same millisecond have no defined order.
@FunctionalInterface
public interface IdGenerator {

    UUID next();
}
