package com.winemall.simulation;

import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.rules.LockedOrder;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.Function;

/// The context in which an [Action] runs.
///
/// @param notes the notes on the action's order; null if it has none
/// @param dice the source of all random choices, so that an action can be replayed
record ActionContext(
        SimulatedShop shop,
        MerchantInvariantChecker invariants,
        OrderNotes notes,
        Random dice,
        List<String> story) {

    Order order() {
        return shop.orders.get(notes.id);
    }

    ActionContext about(OrderNotes other) {
        return new ActionContext(shop, invariants, other, dice, story);
    }

    /// Applies a rule to the order, and lets all services finish what follows from it.
    <R> R change(Function<LockedOrder, R> rule) {
        return shop.change(notes.id, rule);
    }

    /// Adds a sentence to the story. An action that logs nothing counts as not having happened.
    @SuppressWarnings("AnnotateFormatMethod")
    void log(String sentence, Object... values) {
        story.add("Day " + shop.day() + ": " + String.format(Locale.ROOT, sentence, values));
    }

    boolean chance(int percent) {
        return dice.nextInt(100) < percent;
    }

    /// Both bounds are inclusive.
    int between(int min, int max) {
        return dice.nextInt(min, max + 1);
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(dice.nextInt(choices.size()));
    }

    WithdrawalReason aReason() {
        return chance(50)
                ? WithdrawalReason.CHANGED_MIND
                : oneOf(List.of(WithdrawalReason.values()));
    }

    /// Chooses all of the bottles now and then, and mostly some of one wine.
    Bottles someOf(Bottles all) {
        return all.isEmpty() || chance(12) ? all : someOfOneWine(all);
    }

    Bottles someOfOneWine(Bottles all) {
        var wine = oneOf(all.wines());
        return Bottles.of(wine, between(1, all.count(wine)));
    }
}
