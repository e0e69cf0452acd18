package com.winemall.contracts;

import java.util.UUID;

/// A strongly typed ID, so that IDs of different entities cannot be confused. Comparable, so that
/// rows are always locked in the same order.
public interface Id<I extends Id<I>> extends Comparable<I> {

    UUID value();

    @Override
    default int compareTo(I other) {
        return value().compareTo(other.value());
    }
}
