package com.winemall.product.stock.core;

import com.winemall.audit.order.RestoreStock;
import com.winemall.contracts.AdjustedLine;
import com.winemall.contracts.CommandId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.product.StockCommand.AdjustHold;
import com.winemall.product.stock.core.Hold.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Carries out one [RestoreStock]. The order was paid, so it gets its units ahead of the
/// backorders.
final class Restoration {

    private final RestoreStock command;

    private final Map<ProductId, Stock> stocks;
    private final Allotments allotments;
    private final OrderHolds holds;
    private final ReturnRules returns;
    private final List<StockMovement> movements;
    private final List<OrderLine> sold = new ArrayList<>();
    private final List<OrderLine> returned = new ArrayList<>();
    private final List<OrderLine> missing = new ArrayList<>();
    private final List<OrderLine> cancelled = new ArrayList<>();
    private boolean restocked = true;

    Restoration(
            RestoreStock command,
            Map<ProductId, Stock> stocks,
            Allotments allotments,
            OrderHolds holds,
            ReturnRules returns,
            List<StockMovement> movements) {
        this.command = command;

        this.stocks = stocks;
        this.allotments = allotments;
        this.holds = holds;
        this.returns = returns;
        this.movements = movements;
    }

    RestoreStock.Outcome run() {
        command.lines().forEach(this::restore);
        return new RestoreStock.Outcome(sold, returned, missing, cancelled, restocked);
    }

    private void restore(AdjustedLine line) {
        var stock = stocks.get(line.productId());
        var hold = holds.of(command.orderId(), line.productId());
        if (stock == null) {
            addLine(missing, line, line.quantity());
        } else if (hold == null) {
            resell(stock, line);
        } else {
            switch (hold.state()) {
                case State.Committed before -> compare(hold, before, line);
                case State.Returned _ -> addLine(cancelled, line, line.quantity());
                case State.Held _ -> {
                    holds.put(hold.to(new State.Released()));
                    returns.releaseUnits(hold, hold.quantity());
                    resell(stock, line);
                }
                case State.Backordered _ -> {
                    stock.removeBackorder(hold);
                    holds.put(hold.to(new State.Released()));
                    resell(stock, line);
                }
                case State.Rejected _, State.Released _, State.SoldAtPos _ -> resell(stock, line);
            }
        }
    }

    private void compare(Hold hold, State.Committed before, AdjustedLine line) {
        int surplus = hold.paidUnits() - line.quantity();
        if (surplus > 0) {
            var id = new CommandId(command.orderId() + "/repair/" + line.quantity());
            returns.adjust(new AdjustHold(id, command.orderId(), 0, List.of(line)));
            addLine(returned, line, surplus);
        } else if (surplus < 0) {
            restocked &= before.writtenOff() <= line.writtenOff();
            addLine(cancelled, line, -surplus);
        }
    }

    /// Units that the order has written off have left the stock, too.
    private void resell(Stock stock, AdjustedLine line) {
        int units = line.quantity() + line.writtenOff();
        if (units == 0) {
            return;
        }
        for (var other : command.displaced()) {
            var otherHold = holds.of(other, stock.productId());
            if (otherHold != null && available(stock) < units) {
                displace(stock, otherHold);
            }
        }
        if (available(stock) < units) {
            addLine(missing, line, units - available(stock));
            return;
        }
        SaleId sale = inAllotment(stock) >= units ? saleOf(stock) : null;
        if (sale == null) {
            stock.holdForBackorder(units);
        } else {
            allotments.draw(sale, units);
        }
        stock.sell(units);
        var hold =
                new Hold(
                        command.orderId(),
                        stock.productId(),
                        new CommandId(command.orderId() + "/repair"),
                        command.customerId(),
                        sale,
                        units,
                        stock.title(),
                        stock.price(),
                        false,
                        new State.Committed(0, line.writtenOff()));
        holds.put(hold);
        movements.add(StockMovement.of(hold, StockMovement.Kind.SOLD, -units));
        addLine(sold, line, units);
    }

    /// Unlike [ReturnRules], this does not fill the backorders, which would take the units.
    private void displace(Stock stock, Hold hold) {
        if (hold.state() instanceof State.Held) {
            holds.put(hold.to(new State.Released()));
            returns.releaseUnits(hold, hold.quantity());
        } else if (hold.paidUnits() > 0) {
            int units = hold.paidUnits();
            holds.put(hold.to(new State.Returned(hold.writtenOff())));
            stock.restock(units);
            movements.add(StockMovement.of(hold, StockMovement.Kind.RETURNED, units));
            returns.releaseUnits(hold, units);
        }
    }

    /// All units of a hold come from one place: the order's sale, or else the shelf.
    private int available(Stock stock) {
        return Math.max(inAllotment(stock), stock.free());
    }

    private int inAllotment(Stock stock) {
        var sale = saleOf(stock);
        return sale == null ? 0 : allotments.remaining(sale, stock.productId());
    }

    private @Nullable SaleId saleOf(Stock stock) {
        return command.sales().get(stock.productId().value());
    }

    private static void addLine(List<OrderLine> list, AdjustedLine line, int units) {
        if (units > 0) {
            list.add(new OrderLine(line.productId(), units));
        }
    }
}
