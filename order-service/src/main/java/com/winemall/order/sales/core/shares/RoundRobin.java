package com.winemall.order.sales.core.shares;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.stream.IntStream;

/// Deals units to requests: one to each in their order, then a second one, and so on, so that a
/// large request does not take all.
public final class RoundRobin {

    private RoundRobin() {}

    /// @return the units for each request
    public static int[] deal(int[] requested, int units) {
        return deal(requested, new int[requested.length], units);
    }

    /// Goes on where an earlier deal has stopped.
    ///
    /// @param granted the units that each request has already
    /// @return the further units for each request
    static int[] deal(int[] requested, int[] granted, int units) {
        var dealt = new int[requested.length];
        var queue =
                new PriorityQueue<>(
                        Comparator.<Integer>comparingInt(i -> granted[i] + dealt[i])
                                .thenComparingInt(i -> i));
        IntStream.range(0, requested.length).forEach(queue::add);
        int remaining = units;
        while (remaining > 0 && !queue.isEmpty()) {
            int next = queue.remove();
            if (granted[next] + dealt[next] < requested[next]) {
                dealt[next]++;
                remaining--;
                queue.add(next);
            }
        }
        return dealt;
    }
}
