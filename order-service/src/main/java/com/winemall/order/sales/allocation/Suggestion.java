package com.winemall.order.sales.allocation;

import com.winemall.order.orders.queries.BuyerRepository.Buyer;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.IntStream;

/// Divides units among customers in proportion to what they have spent, as seats are divided among
/// parties (Sainte-Laguë).
final class Suggestion {

    private Suggestion() {}

    /// @param buyers the buyers, sorted by descending spending; the earlier buyer wins a tie
    /// @return the units of each buyer; fewer than `units` in all if every buyer has `most`
    static int[] divide(int units, List<Buyer> buyers, int most) {
        var shares = new int[buyers.size()];
        var next =
                new PriorityQueue<Integer>(
                        Comparator.<Integer>comparingDouble(
                                        i -> -buyers.get(i).spent() / (2.0 * shares[i] + 1))
                                .thenComparingInt(i -> i));
        IntStream.range(0, shares.length).forEach(next::add);
        for (int remaining = units; remaining > 0 && !next.isEmpty(); remaining--) {
            int buyer = next.remove();
            shares[buyer]++;
            if (shares[buyer] < most) {
                next.add(buyer);
            }
        }
        return shares;
    }
}
