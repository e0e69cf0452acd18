package com.winemall.gateway.routing;

/// Wraps a failure that circuit breakers must not count. `application.yaml` configures them to
/// ignore this class.
final class UncountedFailureException extends RuntimeException {

    final Throwable failure;

    UncountedFailureException(Throwable failure) {
        super(null, failure, false, false);
        this.failure = failure;
    }
}
