package com.winemall.product.stock.core;

import com.winemall.audit.order.RestoreStock;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.product.AllotmentCommand;
import com.winemall.contracts.product.AllotmentCommand.AllotStock;
import com.winemall.contracts.product.AllotmentCommand.EarmarkStock;
import com.winemall.contracts.product.AllotmentCommand.PromiseAllotment;
import com.winemall.contracts.product.AllotmentCommand.ReduceAllotment;
import com.winemall.contracts.product.AllotmentCommand.ReturnAllotment;
import com.winemall.contracts.product.ProductEvent;
import com.winemall.contracts.product.StockCommand;
import com.winemall.contracts.product.StockCommand.AdjustHold;
import com.winemall.contracts.product.StockCommand.CommitStock;
import com.winemall.contracts.product.StockCommand.ReleaseStock;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import com.winemall.contracts.product.StockCommand.ReturnStock;
import com.winemall.contracts.reply.AllotmentReply;
import com.winemall.contracts.reply.AllotmentReply.StockEarmarked;
import com.winemall.contracts.reply.OrderReply;
import com.winemall.contracts.reply.StockReply;
import com.winemall.contracts.reply.StockReply.StockCommitRejected;
import com.winemall.contracts.reply.StockReply.StockCommitted;
import com.winemall.contracts.reply.StockReply.StockSoldAtPos;
import com.winemall.product.stock.core.Hold.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The stock that one transaction works on: loaded together, changed by the commands of a poll, and
/// stored together. A hundred orders for one product thus cost one update of its stock.
///
/// A command may be delivered twice, and a compensation may arrive before the command that it
/// undoes. A duplicate command finds the holds it made and gets the same reply. A compensation that
/// finds no hold leaves a tombstone, which rejects the late command.
///
/// Returned units go to the sale that they came from while it is open. Otherwise they go to the
/// product's backorders and to planned sales that lack units, and the rest goes back on the shelf.
public final class StockBatch {

    private final Instant now;
    private final Map<ProductId, Stock> stocks = new LinkedHashMap<>();
    private final Allotments allotments;
    private final Earmarks earmarks;
    private final SaleStock saleStock;
    private final OrderHolds holds;
    private final BackorderQueue backorders;
    private final ReservationRules reservations;
    private final Shortages shortages;
    private final ReturnRules returns;
    private final List<StockMovement> movements = new ArrayList<>();

    /// @param now the time of all changes
    /// @param stocks the stock rows
    /// @param allotments the allotments of the sales of this batch and of its holds
    /// @param earmarks the earmarks of these products
    /// @param holds the holds of the orders of this batch

    public StockBatch(
            Instant now,
            Collection<Stock> stocks,
            Collection<Allotment> allotments,
            Collection<Earmark> earmarks,
            Collection<Hold> holds) {
        this.now = now;
        this.allotments = new Allotments(allotments);
        this.holds = new OrderHolds(holds);
        this.earmarks = new Earmarks(earmarks);
        this.shortages = new Shortages(now, this.allotments, this.earmarks, this.holds, movements);
        this.backorders = new BackorderQueue(shortages, now, this.holds, this.earmarks);
        this.saleStock =
                new SaleStock(this.stocks, this.allotments, this.earmarks, shortages, backorders);
        this.reservations = new ReservationRules(this.stocks, this.allotments, this.holds);
        this.returns =
                new ReturnRules(
                        this.stocks, this.allotments, this.holds, this.backorders, movements);
        stocks.forEach(stock -> this.stocks.put(stock.productId(), stock));

        this.stocks.values().forEach(backorders::serve);
    }

    /// Adds the holds of paid orders that are still in the shop. They are needed, before any
    /// change, for products that have a [Deficit], are sold at the POS or are written off by a
    /// sale.
    public void loadUnsent(Collection<Hold> paid) {
        stocks.values().forEach(stock -> shortages.load(stock, paid));
    }

    /// @throws IllegalStateException if units that were sold are to be released
    public StockReply handle(StockCommand command) {
        return switch (command) {
            case ReserveStock reserve -> reservations.reserve(reserve);
            case CommitStock commit -> commit(commit);
            case AdjustHold adjust -> returns.adjust(adjust);
            case ReleaseStock release -> returns.release(release);
            case ReturnStock returnCommand -> returns.returnStock(returnCommand);
        };
    }

    public AllotmentReply handle(AllotmentCommand command) {
        return switch (command) {
            case EarmarkStock earmark -> saleStock.earmark(earmark);
            case AllotStock allot -> saleStock.allot(allot);
            case PromiseAllotment promise -> saleStock.promise(promise);
            case ReduceAllotment reduce -> saleStock.reduce(reduce);
            case ReturnAllotment returnCommand -> saleStock.returnAllotment(returnCommand);
        };
    }

    /// The batch must not be stored unless the outcome is complete.
    public RestoreStock.Outcome handle(RestoreStock command) {
        var outcome = new Restoration(command, stocks, allotments, holds, returns, movements).run();
        stocks.values().forEach(backorders::serve);
        return outcome;
    }

    public boolean has(ProductId productId) {
        return stocks.containsKey(productId);
    }

    /// Adds received units and fills the backorders first.
    ///
    /// @param reference the stock movement reference, which the caller guarantees is new
    public void receive(ProductId productId, int quantity, String reference) {
        var stock = stock(productId);
        stock.receive(quantity);
        movements.add(
                new StockMovement(productId, StockMovement.Kind.RECEIVED, quantity, reference));
        backorders.serve(stock);
    }

    /// Adds received units that are meant for a sale.
    ///
    /// @param reference the stock movement reference, which the caller guarantees is new
    /// @return false if the sale is not planned or open with this product; nothing has changed then
    public boolean receiveFor(SaleId saleId, ProductId productId, int quantity, String reference) {
        if (!saleStock.sells(saleId, productId)) {
            return false;
        }
        var stock = stock(productId);
        stock.receive(quantity);
        movements.add(
                new StockMovement(productId, StockMovement.Kind.RECEIVED, quantity, reference));
        shortages.settle(stock);
        saleStock.setAside(saleId, stock, Math.min(quantity, stock.free()));
        return true;
    }

    /// Adds units that were found, or writes off free ones if the quantity is negative.
    ///
    /// @param reference the correction's unique reference
    /// @return false if too few units are free; nothing has changed then
    public boolean correct(ProductId productId, int quantity, String reason, String reference) {
        var stock = stock(productId);
        if (!stock.correct(quantity)) {
            return false;
        }
        movements.add(
                new StockMovement(
                        productId, StockMovement.Kind.CORRECTED, quantity, reference, reason));
        backorders.serve(stock);
        return true;
    }

    /// Records a sale at the POS. The batch must have all claims to the product's units.
    ///
    /// @param reference the stock movement reference, which the caller guarantees is new
    public PosSaleSources sellAtPos(ProductId productId, int units, String reference) {
        return take(new StockMovement(productId, StockMovement.Kind.POS, -units, reference));
    }

    /// Adds units that the POS reports, such as those of a voided sale. They first undo the units
    /// that were booked as found, so that voiding a mistyped sale does not add bottles. The batch
    /// must have all claims to the product's units.
    ///
    /// @param found units that recent sales have booked as found, and that are not undone
    /// @param reference the stock movement reference, which the caller guarantees is new
    public void returnAtPos(ProductId productId, int units, int found, String reference) {
        var stock = stock(productId);
        int undone = Math.clamp(found, 0, units);
        stock.receive(units - undone);
        var kind = StockMovement.Kind.CORRECTED;
        movements.add(new StockMovement(productId, kind, units, reference, "Reported by the POS"));
        if (undone > 0) {
            var reason = "Reversal of stock recorded as found at the POS";
            movements.add(
                    new StockMovement(
                            productId, kind, -undone, StockMovement.FOUND + reference, reason));
        }
        restore(stock, units - undone);
    }

    /// Adds units that a stock count has found. The batch must have all claims to the product's
    /// units.
    ///
    /// @param reference the stock movement reference, which the caller guarantees is new
    public void findAtCount(ProductId productId, int units, String reason, String reference) {
        var stock = stock(productId);
        stock.receive(units);
        movements.add(
                new StockMovement(
                        productId, StockMovement.Kind.CORRECTED, units, reference, reason));
        restore(stock, units);
    }

    /// Units from the point of sale go to short orders, and then back to the open sales that it
    /// took units from. Staff could otherwise move a sale's bottles to the catalogue.
    private void restore(Stock stock, int units) {
        shortages.settle(stock);
        int restored = allotments.restore(stock, Math.min(units, stock.free()));
        if (restored > 0) {
            stock.holdForBackorder(restored);
        }
        backorders.serve(stock);
    }

    public PosSaleSources take(StockMovement loss) {
        if (loss.quantity() >= 0) {
            throw new IllegalArgumentException(loss + " takes no units");
        }
        var stock = stock(loss.productId());
        var sources = shortages.take(stock, loss);
        backorders.serve(stock);
        return sources;
    }

    /// Takes a product off sale, or puts it on sale again. Orders that have units or are
    /// backordered continue.
    public void setForSale(ProductId productId, boolean forSale) {
        stock(productId).setForSale(forSale);
    }

    /// Marks the product as new or changed, so that reorders and advertisements are checked.
    public void review(ProductId productId) {
        stock(productId).review();
    }

    private StockReply commit(CommitStock command) {
        var lines = holds.notReleased(command.orderId());
        boolean sold = lines.stream().allMatch(hold -> hold.state() instanceof State.Committed);
        boolean held = lines.stream().allMatch(hold -> hold.state() instanceof State.Held);
        if (lines.isEmpty() || (!sold && !held)) {
            if (lines.stream().anyMatch(hold -> hold.state() instanceof State.SoldAtPos)) {
                return new StockSoldAtPos(command.commandId(), command.orderId());
            }

            return new StockCommitRejected(command.commandId(), command.orderId());
        }
        for (var hold : lines) {
            if (hold.state() instanceof State.Held) {
                stock(hold.productId()).sell(hold.quantity());
                movements.add(StockMovement.of(hold, StockMovement.Kind.SOLD, -hold.quantity()));
                var paid = hold.to(new State.Committed(0, 0));
                holds.put(paid);
                // If the count on hand proves too low, the newest paid orders are short first.
                shortages.add(paid);
            }
        }
        return new StockCommitted(command.commandId(), command.orderId());
    }

    private Stock stock(ProductId productId) {
        return loaded(stocks, productId);
    }

    static Stock loaded(Map<ProductId, Stock> stocks, ProductId productId) {
        var stock = stocks.get(productId);
        if (stock == null) {
            throw new IllegalStateException("the stock of " + productId + " was not loaded");
        }
        return stock;
    }

    /// Merges lines of one product, ordered by product id, which is the order of locking.
    static Map<ProductId, Integer> merged(List<OrderLine> lines) {
        Map<ProductId, Integer> merged = new TreeMap<>();
        lines.forEach(line -> merged.merge(line.productId(), line.quantity(), Math::addExact));
        return merged;
    }

    public List<Stock> changedStocks() {
        return stocks.values().stream().filter(Stock::isChanged).toList();
    }

    public Collection<Hold> changedHolds() {
        return holds.changed();
    }

    public Collection<Allotment> changedAllotments() {
        return allotments.changed();
    }

    public List<Earmark> changedEarmarks() {
        return earmarks.changed();
    }

    public List<SaleId> endedEarmarks() {
        return earmarks.removed();
    }

    /// Messages to planned sales that got missing units, for the outbox.
    public List<StockEarmarked> earmarked() {
        return earmarks.announcements();
    }

    /// Messages to order-service about what the POS has taken from sales and paid orders or has
    /// returned, for the outbox.
    public List<OrderReply> notices() {
        List<OrderReply> notices = new ArrayList<>(earmarks.notices());
        notices.addAll(allotments.notices());
        notices.addAll(shortages.notices());
        return notices;
    }

    public List<StockMovement> movements() {
        return movements;
    }

    /// Messages to the sagas of backorders, and of those that lost their units. They need the
    /// outbox because they reply to no command, so a redelivered poll would not produce them again.
    public List<StockReply> announcements() {
        var takenReplies =
                holds.changed().stream()
                        .filter(hold -> hold.state() instanceof State.SoldAtPos)
                        .map(hold -> new StockSoldAtPos(hold.commandId(), hold.orderId()));
        return Stream.concat(backorders.announcements().stream(), takenReplies).toList();
    }

    /// Events about products, for the outbox. Availability is compared before and after the whole
    /// batch: units that were released and reserved again in one batch make no event.
    public List<ProductEvent> events() {
        return stocks.values().stream().flatMap(stock -> stock.events(now).stream()).toList();
    }

    /// Products that have just run out, and reviewed products that have no available units.
    public List<ProductId> soldOut() {
        return stocks.values().stream().filter(Stock::isSoldOut).map(Stock::productId).toList();
    }

    /// Products to order from the supplier.
    public List<ReorderNeed> reorderNeeds() {
        return stocks.values().stream().flatMap(stock -> stock.reorderNeed().stream()).toList();
    }

    /// The time of all changes.
    public Instant now() {
        return now;
    }
}
