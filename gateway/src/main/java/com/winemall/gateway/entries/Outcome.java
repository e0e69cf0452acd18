package com.winemall.gateway.entries;

import java.time.Duration;
import java.util.Map;

/// What becomes of an entry when it is its turn.
sealed interface Outcome {

    /// order-service's response to the customer.
    record Response(int status, Map<String, String> headers, String body) implements Outcome {}

    /// It goes the way of any other request.
    ///
    /// @param hasPermit whether the rate limits have counted it
    record Alone(boolean hasPermit) implements Outcome {}

    /// It is sent again, and keeps its place.
    record Again(Duration after) implements Outcome {}

    record TooManyRequests(Duration delay) implements Outcome {}

    record Unavailable() implements Outcome {}
}
