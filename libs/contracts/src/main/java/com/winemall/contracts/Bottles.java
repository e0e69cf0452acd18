package com.winemall.contracts;

import java.util.Collection;
import java.util.function.Function;

/// A number of bottles, in which a case counts with all that it contains. The VIP grade and the
/// limit of unpaid orders are about bottles. They can be computed only from [Units] and a pack
/// size.
public record Bottles(int count) {

    public static final Bottles NONE = new Bottles(0);

    public static <T> Bottles sum(Collection<T> lines, Function<T, Bottles> bottlesOf) {
        return lines.stream().map(bottlesOf).reduce(NONE, Bottles::plus);
    }

    public Bottles plus(Bottles other) {
        return new Bottles(Math.addExact(count, other.count));
    }

    public boolean exceeds(Bottles limit) {
        return count > limit.count;
    }

    /// Converts to whole units, rounding down.
    public Units toUnits(int packSize) {
        return new Units(count / packSize);
    }
}
