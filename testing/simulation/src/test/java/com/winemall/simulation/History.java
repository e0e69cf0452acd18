package com.winemall.simulation;

import com.winemall.order.backoffice.statement.Booking;
import com.winemall.order.orders.core.actions.OrderAction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// A sequence of actions in one [SimulatedShop], played until its end or until an invariant is
/// broken.
final class History {

    static final List<Action> ACTIONS =
            Stream.of(
                            CustomerActions.ALL,
                            StaffActions.ALL,
                            MoneyActions.ALL,
                            PosActions.ALL,
                            SaleActions.ALL,
                            CalendarActions.ALL)
                    .flatMap(List::stream)
                    .toList();

    private static final int STEPS = 120;

    /// An action is tried on any order in so many of a hundred cases, because rules have to reject
    /// what comes at the wrong time.
    private static final int UNSUITED_PERCENT = 10;

    /// How many other throws of its dice are tried for each step of a history that is shrunk.
    private static final int THROWS = 30;

    private final SimulatedShop shop = new SimulatedShop();
    private final MerchantInvariantChecker invariants = new MerchantInvariantChecker(shop);
    private final NotificationInvariantChecker notificationInvariants =
            new NotificationInvariantChecker(shop);
    private final OfferedActionChecker offeredActions = new OfferedActionChecker(shop);
    private final List<Step> steps = new ArrayList<>();
    private final List<String> story = new ArrayList<>();
    private final Set<String> occurred = new HashSet<>();
    private final Map<OrderKey, OrderNotes> orders = new LinkedHashMap<>();
    private RuntimeException failure;

    private History() {}

    /// Draws and plays a history. Each one favours some of the actions, so that rare combinations
    /// are frequent in a few histories.
    static History draw(long seed) {
        var random = new Random(new SplittableRandom(seed).nextLong());
        List<Action> urn = new ArrayList<>();
        for (var action : ACTIONS) {
            urn.addAll(
                    Collections.nCopies(
                            action.weight() * (random.nextInt(4) == 0 ? 5 : 1), action));
        }
        var history = new History();
        while (history.steps.size() < STEPS && history.failure == null) {
            history.stepFor(urn.get(random.nextInt(urn.size())), random).ifPresent(history::play);
        }
        return history;
    }

    /// @return empty if the action needs an order, and there is none for it
    private Optional<Step> stepFor(Action action, Random random) {
        if (action.suits() == null) {
            return Optional.of(new Step(steps.size(), action, null, random.nextLong()));
        }
        boolean takesAny = random.nextInt(100) < UNSUITED_PERCENT;
        var candidates =
                orders.keySet().stream()
                        .filter(key ->
                                takesAny
                                        || action.suits().test(shop.orders.get(orders.get(key).id)))
                        .toList();
        return candidates.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Step(
                                steps.size(),
                                action,
                                candidates.get(random.nextInt(candidates.size())),
                                random.nextLong()));
    }

    private static History replay(List<Step> steps) {
        var history = new History();
        for (var step : steps) {
            if (history.failure == null
                    && (step.order == null || history.orders.containsKey(step.order))) {
                history.play(step);
            }
        }
        return history;
    }

    private void play(Step step) {
        steps.add(step);
        int sentences = story.size();
        try {
            step.action
                    .play()
                    .accept(
                            new ActionContext(
                                    shop,
                                    invariants,
                                    orders.get(step.order),
                                    new Random(step.dice),
                                    story));
            shop.runJobs();
            invariants.check();
            notificationInvariants.check();
            if (step.order != null) {
                offeredActions.check(orders.get(step.order));
            }
        } catch (RuntimeException e) {
            failure = e;
        }
        if (story.size() > sentences) {
            occurred.add(step.action.name());
        }
        var all = shop.notes();
        for (int index = 0; orders.size() < all.size(); index++) {
            orders.put(new OrderKey(step.number, index), all.get(orders.size()));
        }
    }

    /// Returns the names of the actions that have had an effect.
    Set<String> occurred() {
        return occurred;
    }

    Set<OrderAction> succeededOffers() {
        return offeredActions.succeeded;
    }

    List<List<Booking>> bookingsOfEachOrder() {
        return shop.notes().stream().map(shop::allBookingsOf).toList();
    }

    /// Names the kind of bug that has ended this history. Returns empty if all invariants hold.
    Optional<String> fault() {
        return Optional.ofNullable(failure)
                .map(it ->
                        it instanceof InvariantViolation broken
                                ? broken.pattern
                                : it.getClass().getName());
    }

    /// Returns a history with the same fault from which no step can be left out.
    History shrunk() {
        var best = this;
        for (History before = null; best != before; ) {
            before = best;
            best = best.withFewerSteps().withSimplerSteps();
        }
        return best;
    }

    private History withFewerSteps() {
        var best = this;
        for (int count = steps.size() / 2; count > 0; count /= 2) {
            for (int from = 0; from + count <= best.steps.size(); ) {
                var fewer = new ArrayList<>(best.steps);
                fewer.subList(from, from + count).clear();
                var next = replay(fewer);
                if (next.fault().equals(fault())) {
                    best = next;
                } else {
                    from += count;
                }
            }
        }
        return best;
    }

    /// Throws the dice of each step again, and keeps a throw if it makes the story shorter.
    private History withSimplerSteps() {
        var best = this;
        var random = new Random(0);
        for (int index = 0; index < best.steps.size(); index++) {
            for (int attempt = 0; attempt < THROWS && index < best.steps.size(); attempt++) {
                var other = new ArrayList<>(best.steps);
                var step = other.get(index);
                other.set(index, new Step(step.number, step.action, step.order, random.nextLong()));
                var next = replay(other);
                if (next.fault().equals(fault()) && next.length() < best.length()) {
                    best = next;
                }
            }
        }
        return best;
    }

    private int length() {
        return story.stream().mapToInt(String::length).sum();
    }

    /// Describes what happened, and how the invariant was violated.
    String story() {
        var invariant =
                failure instanceof InvariantViolation broken
                        ? broken.invariant
                        : "No rule throws an exception.";
        var instead =
                failure instanceof InvariantViolation
                        ? failure.getMessage()
                        : failure + " at " + Stream.of(failure.getStackTrace()).limit(3).toList();
        return invariant + "\n" + (String.join("\n", story) + "\nBut: " + instead).indent(2);
    }

    /// @param number the step number, which is stable when other steps are removed
    /// @param order the action's order; null if it has none
    /// @param dice the seed of all its details
    private record Step(int number, Action action, OrderKey order, long dice) {}

    /// Names an order by the step in which it appeared, so that the name outlasts shrinking.
    ///
    /// @param index the index among that step's orders
    private record OrderKey(int step, int index) {}
}
