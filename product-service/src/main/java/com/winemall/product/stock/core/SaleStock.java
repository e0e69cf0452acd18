package com.winemall.product.stock.core;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.product.AllotmentCommand;
import com.winemall.contracts.product.AllotmentCommand.AllotStock;
import com.winemall.contracts.product.AllotmentCommand.EarmarkStock;
import com.winemall.contracts.product.AllotmentCommand.PromiseAllotment;
import com.winemall.contracts.product.AllotmentCommand.ReduceAllotment;
import com.winemall.contracts.product.AllotmentCommand.ReturnAllotment;
import com.winemall.contracts.product.EarmarkSwap;
import com.winemall.contracts.reply.AllotmentReply;
import com.winemall.contracts.reply.AllotmentReply.AllotmentReduced;
import com.winemall.contracts.reply.AllotmentReply.AllotmentReturned;
import com.winemall.contracts.reply.AllotmentReply.StockEarmarked;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Moves units between the stock and sales: to an [Earmark] when the sale is planned, from there to
/// its [Allotment] when it opens, and back when it ends. A sale gets its units even if the product
/// is off sale.
final class SaleStock {

    /// The reason in the ledger if the end of a sale has overtaken the command with the reason of
    /// staff.
    private static final String WRITTEN_OFF = "Written off during a sale";

    private final Map<ProductId, Stock> stocks;
    private final Allotments allotments;
    private final Earmarks earmarks;
    private final Shortages shortages;
    private final BackorderQueue backorders;

    SaleStock(
            Map<ProductId, Stock> stocks,
            Allotments allotments,
            Earmarks earmarks,
            Shortages shortages,
            BackorderQueue backorders) {
        this.stocks = stocks;
        this.allotments = allotments;
        this.earmarks = earmarks;
        this.shortages = shortages;
        this.backorders = backorders;
    }

    AllotmentReply earmark(EarmarkStock command) {
        swap(command.swap());
        var before = earmarks.of(command.saleId());
        boolean isNew = before == null || before.version() < command.version();
        if (isNew && !allotments.has(command.saleId())) {
            replan(command);
        }
        return new StockEarmarked(
                command.commandId(),
                command.saleId(),
                earmarked(command.saleId(), command.productId()));
    }

    private void swap(@Nullable EarmarkSwap swap) {
        if (swap != null
                && !allotments.has(swap.firstItemId())
                && !allotments.has(swap.otherItemId())) {
            earmarks.swap(swap);
        }
    }

    private void replan(EarmarkStock command) {
        var before = earmarks.of(command.saleId());
        var stock = stocks.get(command.productId());
        if (stock == null) {
            // The product is unknown. The earmark is emptied but retained with the new version, so
            // that
            // an older command that arrives late has no effect.
            if (before != null) {
                earmarks.put(
                        new Earmark(
                                before.saleId(),
                                before.productId(),
                                command.commandId(),
                                command.version(),
                                0,
                                0,
                                before.behind()));
                release(before.productId(), before.units());
            }
            return;
        }
        boolean isSameProduct = before != null && before.productId().equals(command.productId());
        int previouslyRequested = before != null && isSameProduct ? before.requested() : 0;
        int previousUnits = earmarked(command.saleId(), command.productId());
        int retained =
                command.quantity() < previouslyRequested
                        ? Math.min(previousUnits, command.quantity())
                        : previousUnits;
        int added = Math.clamp((long) command.quantity() - retained, 0, stock.reservableUnits());
        if (added > 0) {
            stock.hold(added);
        }
        earmarks.put(
                new Earmark(
                        command.saleId(),
                        command.productId(),
                        command.commandId(),
                        command.version(),
                        command.quantity(),
                        retained + added,
                        before == null || command.quantity() > previouslyRequested
                                ? stock.lastSequence()
                                : before.behind()));
        if (before != null) {
            release(before.productId(), before.units() - retained);
        }
    }

    AllotmentReply allot(AllotStock command) {
        var stock = stocks.get(command.productId());
        var before = allotments.findFor(command);
        if (before != null && !before.growsBy(command)) {
            return before.replyTo(command, stock);
        }
        var open = allotments.open(command.saleId());
        int granted = open == null ? 0 : open.units().granted();
        int earmarked = earmarked(command.saleId(), command.productId());
        int available = granted + earmarked + (stock == null ? 0 : stock.reservableUnits());
        if (stock == null || available < command.quantity()) {
            return allotments.reject(command, available);
        }
        int needed = command.quantity() - granted;
        if (needed > earmarked) {
            stock.hold(needed - earmarked);
        }
        var earmark = earmarks.of(command.saleId());
        if (earmark != null && earmark.productId().equals(command.productId())) {
            // This command may have overtaken the one that lowered the sale's quantity, so surplus
            // earmarked units are released here.
            int surplus =
                    command.quantity() < earmark.requested() ? Math.max(0, earmarked - needed) : 0;
            earmarks.put(earmark.allotted(Math.min(needed, earmarked) + surplus));
            release(command.productId(), surplus);
        } else {
            endEarmark(command.saleId());
        }
        return open == null ? allotments.allot(command, stock) : allotments.grow(command, stock);
    }

    /// Has no effect on a sale that has ended.
    AllotmentReply reduce(ReduceAllotment command) {
        shrink(command.saleId(), command.returned(), command.writtenOff(), command.reason());
        return reducedReply(command);
    }

    AllotmentReply promise(PromiseAllotment command) {
        allotments.promise(
                command.saleId(), new Allotment.Promise(command.quantity(), command.at()));
        return reducedReply(command);
    }

    private AllotmentReply reducedReply(AllotmentCommand command) {
        var open = allotments.open(command.saleId());
        return new AllotmentReduced(
                command.commandId(), command.saleId(), open == null ? 0 : open.units().removed());
    }

    /// Raises an open allotment's returned and written-off units to these totals, as far as no
    /// order has them. Units are written off before the backorders are filled, so that no order
    /// gets them. Those that the POS has just taken are written off at the cost of the weakest
    /// claims, as if the POS had come second.
    private void shrink(SaleId saleId, int returned, int writtenOff, @Nullable String reason) {
        var open = allotments.open(saleId);
        if (open == null) {
            return;
        }
        var units = open.units();
        int newlyWrittenOff =
                Math.clamp((long) writtenOff - units.writtenOff(), 0, open.remaining());
        int newlyReturned =
                Math.clamp(
                        (long) returned - units.returned(), 0, open.remaining() - newlyWrittenOff);
        int inLedger = Math.min(writtenOff, units.writtenOff() + newlyWrittenOff + units.taken());
        int due = Math.max(0, inLedger - units.booked());
        if (newlyWrittenOff + newlyReturned + due == 0) {
            return;
        }
        var stock = StockBatch.loaded(stocks, units.productId());
        allotments.shrink(saleId, newlyReturned, newlyWrittenOff, due);
        stock.release(newlyWrittenOff + newlyReturned);
        if (due > 0) {
            shortages.take(
                    stock,
                    new StockMovement(
                            units.productId(),
                            StockMovement.Kind.CORRECTED,
                            -due,
                            saleId + "/written-off/" + inLedger,
                            Objects.requireNonNullElse(reason, WRITTEN_OFF)));
        }
        backorders.serve(stock);
    }

    AllotmentReply returnAllotment(ReturnAllotment command) {
        swap(command.swap());
        if (command.writtenOff() != null) {
            shrink(command.saleId(), 0, command.writtenOff(), null);
        }
        var open = allotments.open(command.saleId());
        var reply = allotments.close(command);
        endEarmark(command.saleId());
        var targetRelease = command.targetReleaseId();
        if (open != null) {
            transfer(open.units().productId(), open.remaining(), targetRelease);
        }
        return targetRelease == null
                ? reply
                : new AllotmentReturned(
                        reply.commandId(),
                        reply.saleId(),
                        reply.quantity(),
                        unitsOf(targetRelease));
    }

    /// Transfers the remaining units of an allotment to another sale, or releases it if no sale can
    /// take it. The other sale gets the units ahead of the backorders, so that they are never on
    /// the shelf in between.
    private void transfer(ProductId productId, int units, @Nullable SaleId targetRelease) {
        if (targetRelease == null || units == 0 || !sells(targetRelease, productId)) {
            release(productId, units);
            return;
        }
        var stock = StockBatch.loaded(stocks, productId);
        stock.release(units);
        setAside(targetRelease, stock, units);
    }

    private int unitsOf(SaleId saleId) {
        var open = allotments.open(saleId);
        var earmark = earmarks.of(saleId);
        return (open == null ? 0 : open.units().granted())
                + (earmark == null ? 0 : earmark.units());
    }

    /// Sets free units aside for a planned or open sale, ahead of the backorders and of other
    /// sales.
    void setAside(SaleId saleId, Stock stock, int units) {
        var earmark = earmarks.of(saleId);
        stock.holdForBackorder(units);
        earmarks.add(earmark == null ? Earmark.empty(saleId, stock.productId()) : earmark, units);
    }

    /// Whether the sale is planned or open, and sells this product.
    boolean sells(SaleId saleId, ProductId productId) {
        var earmark = earmarks.of(saleId);
        var open = allotments.open(saleId);
        return open == null
                ? earmark != null
                        && earmark.requested() > 0
                        && earmark.productId().equals(productId)
                : open.units().productId().equals(productId);
    }

    private int earmarked(SaleId saleId, ProductId productId) {
        var earmark = earmarks.of(saleId);
        return earmark != null && earmark.productId().equals(productId) ? earmark.units() : 0;
    }

    private void endEarmark(SaleId saleId) {
        var earmark = earmarks.of(saleId);
        if (earmark != null) {
            earmarks.remove(saleId);
            release(earmark.productId(), earmark.units());
        }
    }

    private void release(ProductId productId, int units) {
        if (units > 0) {
            var stock = StockBatch.loaded(stocks, productId);
            stock.release(units);
            backorders.serve(stock);
        }
    }
}
