package com.winemall.audit;

/// Compares the service's rows with data of another system, such as Redis or the payment provider.
/// Must ignore what is still being processed. If the other system cannot be reached, the check does
/// not hold.
@FunctionalInterface
public interface Comparison {

    Check compare();
}
