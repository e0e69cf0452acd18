package com.winemall.product.search;

/// How well one product matches.
///
/// @param distance a [Probe.Closeness#distance]
/// @param points the score that ranks products with the same distance
record Hit(int distance, int points) {

    /// Of two ways to find the same word, the better one counts.
    Hit or(Hit other) {
        return new Hit(Math.min(distance, other.distance), Math.max(points, other.points));
    }

    /// Several words match as closely as the worst of them.
    Hit and(Hit other) {
        return new Hit(Math.max(distance, other.distance), points + other.points);
    }

    /// Words that are also found joined together count twice.
    Hit alsoJoined(Hit joined) {
        return new Hit(Math.min(distance, joined.distance), points + joined.points);
    }

    boolean isAsTyped() {
        return distance == Probe.Closeness.AS_TYPED.distance();
    }
}
