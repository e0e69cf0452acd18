package com.winemall.simulation;

import com.winemall.contracts.OrderLine;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.refunds.Withdrawal;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Some units of each wine. A case is one unit.
record Bottles(SortedMap<Wine, Integer> units) {

    static final Bottles NONE = new Bottles(new TreeMap<>());

    static Bottles of(Wine wine, int count) {
        return NONE.with(wine, count);
    }

    static Bottles of(List<Withdrawal> lines) {
        return lines.stream()
                .map(it -> of(Wine.of(it.productId()), it.quantity()))
                .reduce(NONE, Bottles::plus);
    }

    /// Returns what the order says that it has.
    static Bottles in(Order order) {
        var all = NONE;
        for (var line : order.lines()) {
            all = all.with(Wine.of(line.productId()), line.quantity());
        }
        return all;
    }

    Bottles with(Wine wine, int more) {
        var next = new TreeMap<>(units);
        next.merge(wine, more, Integer::sum);
        next.remove(wine, 0);
        return new Bottles(next);
    }

    Bottles plus(Bottles other) {
        var sum = this;
        for (var wine : other.wines()) {
            sum = sum.with(wine, other.count(wine));
        }
        return sum;
    }

    Bottles minus(Bottles other) {
        var rest = this;
        for (var wine : other.wines()) {
            rest = rest.with(wine, -other.count(wine));
        }
        return rest;
    }

    /// Returns those of these bottles that are among the others, too.
    Bottles among(Bottles other) {
        var common = NONE;
        for (var wine : wines()) {
            common = common.with(wine, Math.min(count(wine), other.count(wine)));
        }
        return common;
    }

    int count(Wine wine) {
        return units.getOrDefault(wine, 0);
    }

    List<Wine> wines() {
        return List.copyOf(units.keySet());
    }

    boolean isEmpty() {
        return units.isEmpty();
    }

    /// Counts each case by its size.
    int singleBottles() {
        return wines().stream().mapToInt(wine -> wine.bottles() * count(wine)).sum();
    }

    long listPrice() {
        return wines().stream().mapToLong(wine -> wine.price * count(wine)).sum();
    }

    List<OrderLine> lines() {
        return wines().stream().map(wine -> new OrderLine(wine.id(), count(wine))).toList();
    }

    @Override
    public String toString() {
        return isEmpty()
                ? "nothing"
                : wines().stream()
                        .map(wine -> count(wine) + " × " + wine)
                        .collect(Collectors.joining(" and "));
    }
}
