package com.winemall.audit;

/// Reconciles the service's rows with another system, such as Redis or the payment provider. Must
/// ignore what is still being processed. If the other system cannot be reached, the check does not
/// hold.
@FunctionalInterface
public interface Comparison {

    Check compare();
}
