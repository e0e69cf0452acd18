package com.winemall.product.stock.core;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.product.StockCommand;
import com.winemall.contracts.product.StockCommand.AdjustHold;
import com.winemall.contracts.product.StockCommand.ReleaseStock;
import com.winemall.contracts.product.StockCommand.ReturnStock;
import com.winemall.contracts.reply.StockReply;
import com.winemall.contracts.reply.StockReply.HoldAdjusted;
import com.winemall.contracts.reply.StockReply.StockReleased;
import com.winemall.contracts.reply.StockReply.StockReturned;
import com.winemall.product.stock.core.Hold.State;
import java.util.List;
import java.util.Map;

/// Returns the units of orders that are adjusted or end. They go to the sale that they came from
/// while it is open, and otherwise to the stock.
final class ReturnRules {

    private final Map<ProductId, Stock> stocks;
    private final Allotments allotments;
    private final OrderHolds holds;
    private final BackorderQueue backorders;
    private final List<StockMovement> movements;

    ReturnRules(
            Map<ProductId, Stock> stocks,
            Allotments allotments,
            OrderHolds holds,
            BackorderQueue backorders,
            List<StockMovement> movements) {
        this.stocks = stocks;
        this.allotments = allotments;
        this.holds = holds;
        this.backorders = backorders;
        this.movements = movements;
    }

    /// Returns the units that a partial cancellation removed. The others are returned when the
    /// order ends.
    StockReply adjust(AdjustHold command) {
        for (var line : command.remaining()) {
            var hold = holds.of(command.orderId(), line.productId());
            if (hold == null) {
                continue;
            }
            if (hold.state() instanceof State.Held && line.quantity() < hold.quantity()) {
                holds.put(
                        line.quantity() == 0
                                ? hold.to(new State.Released())
                                : hold.withQuantity(line.quantity()));
                releaseUnits(hold, hold.quantity() - line.quantity());
                backorders.serve(stock(hold.productId()));
            } else if (hold.state() instanceof State.Committed before) {
                restockRemoved(command, hold, before, before.adjusted(hold.quantity(), line));
            }
        }
        return new HoldAdjusted(command.commandId(), command.orderId(), command.orderVersion());
    }

    /// Restocks units of a partially cancelled paid order. Units of an open sale must return to it,
    /// because it offers them again if the order ends later.
    private void restockRemoved(
            AdjustHold command, Hold hold, State.Committed before, State.Committed after) {
        holds.put(hold.to(after));
        int units = after.restocked() - before.restocked();
        if (units > 0) {
            var stock = stock(hold.productId());
            stock.restock(units);
            releaseUnits(hold, units);
            movements.add(
                    new StockMovement(
                            hold.productId(),
                            StockMovement.Kind.RETURNED,
                            units,
                            command.commandId().value()));
        }
        // Units that are written off may end a shortage, too.
        backorders.serve(stock(hold.productId()));
    }

    /// The saga also releases a reservation whose reply it never received, so there may be no hold.
    StockReply release(ReleaseStock command) {
        StockBatch.merged(command.lines())
                .forEach((productId, quantity) -> {
                    var hold = holds.of(command.orderId(), productId);
                    if (hold == null) {
                        holds.put(tombstone(command, productId, quantity, new State.Released()));
                    } else if (hold.state() instanceof State.Committed) {
                        throw new IllegalStateException(
                                productId + " was already sold to " + command.orderId());
                    } else {
                        endHold(hold);
                    }
                });
        return new StockReleased(command.commandId(), command.orderId());
    }

    StockReply returnStock(ReturnStock command) {
        StockBatch.merged(command.lines())
                .forEach((productId, quantity) -> {
                    var hold = holds.of(command.orderId(), productId);
                    if (hold == null) {
                        holds.put(tombstone(command, productId, quantity, new State.Returned(0)));
                    } else if (hold.state() instanceof State.Committed sold) {
                        restockRemaining(hold, sold, writtenOff(command, productId));
                    } else {
                        endHold(hold);
                    }
                });
        return new StockReturned(command.commandId(), command.orderId());
    }

    private void restockRemaining(Hold hold, State.Committed sold, int writtenOff) {
        int totalWrittenOff = Math.max(sold.writtenOff(), writtenOff);
        int units = hold.quantity() - sold.restocked() - totalWrittenOff;
        holds.put(hold.to(new State.Returned(totalWrittenOff)));
        if (units > 0) {
            var stock = stock(hold.productId());
            stock.restock(units);
            movements.add(StockMovement.of(hold, StockMovement.Kind.RETURNED, units));
            releaseUnits(hold, units);
        }
        backorders.serve(stock(hold.productId()));
    }

    private static int writtenOff(ReturnStock command, ProductId productId) {
        return command.writtenOff() == null
                ? 0
                : StockBatch.merged(command.writtenOff()).getOrDefault(productId, 0);
    }

    private void endHold(Hold hold) {
        switch (hold.state()) {
            case State.Held _ -> {
                holds.put(hold.to(new State.Released()));
                releaseUnits(hold, hold.quantity());
                backorders.serve(stock(hold.productId()));
            }
            case State.Backordered _ -> {
                var stock = stock(hold.productId());
                stock.removeBackorder(hold);
                holds.put(hold.to(new State.Released()));
                backorders.serve(stock);
            }

            // These holds have already ended, so there is nothing to release.
            case State.Rejected _,
                    State.Committed _,
                    State.Released _,
                    State.SoldAtPos _,
                    State.Returned _ -> {}
        }
    }

    /// Returns units to the sale that they came from if it is open, or else to the stock.
    void releaseUnits(Hold hold, int units) {
        if (hold.saleId() != null && allotments.open(hold.saleId()) != null) {
            allotments.returnUnits(hold.saleId(), units);
        } else {
            stock(hold.productId()).release(units);
        }
    }

    private static Hold tombstone(
            StockCommand command, ProductId productId, int quantity, State state) {
        return new Hold(
                command.orderId(),
                productId,
                command.commandId(),
                null,
                null,
                quantity,
                null,
                0,
                false,
                state);
    }

    private Stock stock(ProductId productId) {
        return StockBatch.loaded(stocks, productId);
    }
}
