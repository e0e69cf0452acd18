package com.winemall.product.stock.core;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.reply.ShortageChanged;
import com.winemall.product.stock.core.PosSaleSources.FromOrder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Tracks the [Deficit] of each product in one batch. The newest paid orders that are still in the
/// shop are short, and every unit that comes in goes to them first.
final class Shortages {

    private static final String NOT_IN_LEDGER = "More stock found than recorded";
    private static final String WRITTEN_OFF = "Missing units written off by a paid order";

    private final Instant now;
    private final Allotments allotments;
    private final Earmarks earmarks;
    private final OrderHolds holds;
    private final List<StockMovement> movements;
    private final Map<ProductId, ShortageChanged> notices = new LinkedHashMap<>();

    /// The paid holds that are not sent, the newest first, as they were when they were last
    /// settled.
    private final Map<ProductId, List<Hold>> unsent = new HashMap<>();

    Shortages(
            Instant now,
            Allotments allotments,
            Earmarks earmarks,
            OrderHolds holds,
            List<StockMovement> movements) {
        this.now = now;
        this.allotments = allotments;
        this.earmarks = earmarks;
        this.holds = holds;
        this.movements = movements;
    }

    void load(Stock stock, Collection<Hold> paid) {
        unsent.put(
                stock.productId(),
                newestFirst(
                        paid.stream().filter(hold -> hold.productId().equals(stock.productId()))));
        settle(stock);
    }

    /// Records an order that was paid in this batch.
    void add(Hold paid) {
        unsent.computeIfPresent(
                paid.productId(),
                (_, others) -> newestFirst(Stream.concat(others.stream(), Stream.of(paid))));
    }

    private static List<Hold> newestFirst(Stream<Hold> paid) {
        return paid.sorted(Comparator.comparing(Hold::orderId).reversed()).toList();
    }

    /// Takes the units of a loss from those on hand, and then from paid orders, and books it.
    PosSaleSources take(Stock stock, StockMovement loss) {
        var onHand = takeOnHand(stock, -loss.quantity());
        var paid = distributeShortage(stock, stock.missing(), onHand.unknown());
        int unknown = onHand.unknown() - sum(paid);
        if (unknown > 0) {
            movements.add(
                    new StockMovement(
                            stock.productId(),
                            StockMovement.Kind.CORRECTED,
                            unknown,
                            StockMovement.FOUND + loss.kind() + "/" + loss.reference(),
                            NOT_IN_LEDGER));
        }
        book(stock, sum(paid));
        movements.add(loss);
        return new PosSaleSources(
                onHand.free(), onHand.sales(), onHand.unpaidOrders(), paid, unknown);
    }

    /// Lowers the deficit by the units that have come in or are no longer owed, and finds the
    /// orders that are short now.
    void settle(Stock stock) {
        var before = unsent.get(stock.productId());
        if (before == null) {
            return;
        }
        var current = before.stream().map(holds::current).toList();
        unsent.put(stock.productId(), current);
        if (stock.missing() == 0) {
            return;
        }
        // Staff may cancel an order without returning its bottle, because that bottle is not there.
        writeOffDeficit(
                stock,
                Math.min(stock.missing(), writtenOff(current) - writtenOff(before)),
                "",
                WRITTEN_OFF);
        book(stock, takeOnHand(stock, stock.missing()).unknown() - stock.missing());
        var shortages = distributeShortage(stock, 0, stock.missing());
        writeOffDeficit(
                stock, stock.missing() - sum(shortages), StockMovement.FOUND, NOT_IN_LEDGER);
        notifyIfChanged(stock, shortages.stream().map(FromOrder::orderId).toList());
    }

    private PosSaleSources takeOnHand(Stock stock, int units) {
        return new PosSale(stock, allotments, earmarks, holds).take(units);
    }

    /// Spreads missing units over the paid orders.
    ///
    /// @param earlier the number of units that these orders lack already
    private List<FromOrder> distributeShortage(Stock stock, int earlier, int units) {
        List<FromOrder> orders = new ArrayList<>();
        int start = 0;
        for (var hold : unsent.getOrDefault(stock.productId(), List.of())) {
            int end = start + hold.paidUnits();
            int missing = Math.min(end, earlier + units) - Math.max(start, earlier);
            if (missing > 0) {
                orders.add(new FromOrder(hold.orderId(), missing));
            }
            start = end;
        }
        return orders;
    }

    private void writeOffDeficit(Stock stock, int units, String prefix, String reason) {
        if (units > 0) {
            book(stock, -units);
            movements.add(
                    new StockMovement(
                            stock.productId(),
                            StockMovement.Kind.CORRECTED,
                            units,
                            prefix + reference(stock),
                            reason));
        }
    }

    private void book(Stock stock, int moreMissing) {
        if (moreMissing != 0) {
            stock.setDeficit(stock.deficit().plus(moreMissing));
            movements.add(
                    new StockMovement(
                            stock.productId(),
                            StockMovement.Kind.SHORT,
                            moreMissing,
                            reference(stock)));
        }
    }

    private void notifyIfChanged(Stock stock, List<OrderId> orders) {
        if (!orders.equals(stock.deficit().orders())) {
            stock.setDeficit(stock.deficit().of(orders, now));
            var id = new CommandId(stock.productId() + "/" + reference(stock));
            notices.put(
                    stock.productId(),
                    new ShortageChanged(id, stock.productId(), stock.deficit().version(), orders));
        }
    }

    private static String reference(Stock stock) {
        return "shortage/" + stock.deficit().version();
    }

    private static int sum(List<FromOrder> orders) {
        return orders.stream().mapToInt(FromOrder::quantity).sum();
    }

    private static int writtenOff(List<Hold> paid) {
        return paid.stream().mapToInt(Hold::writtenOff).sum();
    }

    Collection<ShortageChanged> notices() {
        return notices.values();
    }
}
