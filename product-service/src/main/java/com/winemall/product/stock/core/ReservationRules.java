package com.winemall.product.stock.core;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import com.winemall.contracts.reply.StockReply;
import com.winemall.product.stock.core.Hold.State;
import java.util.Map;
import java.util.stream.Stream;

/// Reserves stock for all lines of an order or for none. A reservation consists of one [Hold] per
/// line, which sets its units aside until the saga ends it. Units come from general stock or, for
/// an order in a sale such as a limited release, from the stock allotted to that sale.
///
/// Not thread-safe. The decisions are made or validated under the stock's row locks, which prevents
/// overselling (ADR 5).
final class ReservationRules {

    private final Map<ProductId, Stock> stocks;
    private final Allotments allotments;
    private final OrderHolds holds;

    ReservationRules(Map<ProductId, Stock> stocks, Allotments allotments, OrderHolds holds) {

        this.stocks = stocks;
        this.allotments = allotments;
        this.holds = holds;
    }

    /// Idempotent: the reply is derived from the order's holds, so a duplicate command reserves
    /// nothing more.
    StockReply reserve(ReserveStock command) {
        if (holds.of(command.orderId()).isEmpty()) {
            decide(command);
        }
        return ReservationReplies.of(
                command.commandId(), command.orderId(), holds.of(command.orderId()), stocks);
    }

    private void decide(ReserveStock command) {
        var requested = StockBatch.merged(command.lines());
        if (!requested.keySet().stream().allMatch(product -> isForSale(command, product))) {
            reject(command, requested, CancelReason.PRODUCT_NOT_FOUND);
            return;
        }
        var insufficient =
                requested.entrySet().stream()
                        .filter(line -> available(command, line.getKey()) < line.getValue())
                        .map(line -> stock(line.getKey()))
                        .toList();
        if (insufficient.isEmpty()) {
            holdAll(command, requested);
        } else if (command.saleId() != null) {
            // Only the sale's allotment is too small, so nothing is reordered. The order does not
            // join the product's backorder queue, because sales have waitlists of their own.
            reject(command, requested, CancelReason.STOCK_OUT);
        } else if (command.whenOutOfStock() == WhenOutOfStock.BACKORDER && requested.size() == 1) {
            // A new backorder triggers a reorder only if no units are left for sale.
            insufficient.stream()
                    .filter(stock -> stock.available() == 0)
                    .forEach(Stock::markForReorder);
            addBackorder(command, requested);
        } else {
            insufficient.forEach(Stock::markForReorder);
            reject(command, requested, CancelReason.STOCK_OUT);
        }
    }

    /// A product that is not for sale in the catalogue can still be ordered in a sale, and for
    /// allocation requests that staff grant afterwards. Such requests are recognised by their
    /// agreed price, which other orders do not have.
    private boolean isForSale(ReserveStock command, ProductId productId) {
        var stock = stocks.get(productId);
        return stock != null
                && (stock.isForSale()
                        || command.saleId() != null
                        || command.lines().stream().allMatch(line -> line.unitPrice() != null));
    }

    private void holdAll(ReserveStock command, Map<ProductId, Integer> requested) {

        requested.forEach((productId, quantity) -> {
            long unitPrice = holdUnits(command, stock(productId), quantity);
            holds.put(newHold(command, productId, quantity, unitPrice, new State.Held()));
        });
    }

    /// @return the unit price, in minor units
    private long holdUnits(ReserveStock command, Stock stock, int quantity) {
        var sale = command.saleOf(stock.productId());
        if (sale != null) {
            return allotments.draw(sale, quantity);
        }
        stock.hold(quantity);
        return command.lines().stream()
                .filter(line -> line.productId().equals(stock.productId()))
                .flatMap(line -> Stream.ofNullable(line.unitPrice()))
                .findFirst()
                .orElse(stock.price());
    }

    /// Returns the units available to this order, from general stock or from its sale.
    private int available(ReserveStock command, ProductId productId) {
        var sale = command.saleOf(productId);
        return sale == null
                ? stock(productId).reservableUnits()
                : allotments.remaining(sale, productId);
    }

    private void addBackorder(ReserveStock command, Map<ProductId, Integer> requested) {
        requested.forEach((productId, quantity) -> {
            var stock = stock(productId);
            long sequence = stock.addBackorder();
            holds.put(
                    newHold(
                            command,
                            productId,
                            quantity,
                            stock.price(),
                            new State.Backordered(sequence, stock.waiting(), command.waitUntil())));
        });
    }

    private void reject(
            ReserveStock command, Map<ProductId, Integer> requested, CancelReason reason) {
        requested.forEach((productId, quantity) -> {
            int available = isForSale(command, productId) ? available(command, productId) : 0;
            var rejected = new State.Rejected(reason, available);
            holds.put(newHold(command, productId, quantity, 0, rejected));
        });
    }

    private Hold newHold(
            ReserveStock command, ProductId productId, int quantity, long unitPrice, State state) {
        var stock = stocks.get(productId);
        return new Hold(
                command.orderId(),
                productId,
                command.commandId(),
                command.customerId(),
                command.saleOf(productId),
                quantity,
                stock == null ? null : stock.title(),
                unitPrice,
                state instanceof State.Backordered,
                state);
    }

    private Stock stock(ProductId productId) {
        return StockBatch.loaded(stocks, productId);
    }
}
