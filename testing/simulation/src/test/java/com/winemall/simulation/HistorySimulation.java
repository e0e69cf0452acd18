package com.winemall.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.order.orders.core.actions.OrderAction;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Plays random histories of all that customers and staff can do, and checks the
/// [MerchantInvariantChecker], the [NotificationInvariantChecker] and the [OfferedActionChecker].
/// It takes the same properties as [PlaceOrderSimulation].
class HistorySimulation {

    private static final long SEEDS_DEFAULT = 200;
    private static final long SEEDS = Long.getLong("winemall.simulation.seeds", SEEDS_DEFAULT);
    private static final long FIRST = Long.getLong("winemall.simulation.first", 1);

    @Test
    void no_history_violates_an_invariant_of_the_merchant() {
        Set<String> occurred = ConcurrentHashMap.newKeySet();
        Set<OrderAction> succeeded = ConcurrentHashMap.newKeySet();
        Map<String, Long> firstSeedOfFault = new ConcurrentSkipListMap<>();

        LongStream.range(FIRST, FIRST + SEEDS)
                .parallel()
                .forEach(seed -> {
                    var history = History.draw(seed);
                    occurred.addAll(history.occurred());
                    succeeded.addAll(history.succeededOffers());
                    history.fault()
                            .ifPresent(fault -> firstSeedOfFault.merge(fault, seed, Math::min));
                });

        if (!firstSeedOfFault.isEmpty()) {
            throw new Violation(
                    firstSeedOfFault.values().parallelStream()
                            .map(seed ->
                                    "\nSeed " + seed + ": " + History.draw(seed).shrunk().story())
                            .collect(Collectors.joining()));
        }
        // What never happens is not tested.
        if (SEEDS >= SEEDS_DEFAULT) {
            assertThat(
                            History.ACTIONS.stream()
                                    .map(Action::name)
                                    .filter(it -> !occurred.contains(it)))
                    .as("actions without an effect")
                    .isEmpty();
            assertThat(succeeded).as("offered actions").contains(OrderAction.values());
        }
    }
}
