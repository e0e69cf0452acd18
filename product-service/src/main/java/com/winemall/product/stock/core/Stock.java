package com.winemall.product.stock.core;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.product.ProductEvent;
import com.winemall.contracts.product.ProductEvent.StockDepleted;
import com.winemall.contracts.product.ProductEvent.StockReplenished;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One product's units and its backorder queue. The transaction that loaded it holds its lock, or
/// checks [#tolerance] when it stores the changes.
public final class Stock {

    private final ProductId productId;
    private final LocalizedText title;
    private final long price;
    private final @Nullable ReorderPolicy reorder;
    private final int availableBefore;
    private final int onHandBefore;
    private final int heldBefore;
    private final long sequenceBefore;
    private final long versionBefore;
    private final Deque<Hold> backorders = new ArrayDeque<>();

    private int packSize = 1;
    private int bottleMl = 750;
    private Deficit deficit = Deficit.NONE;
    private int onHand;
    private int held;
    private int lowestFree;
    private int waiting;
    private int openUnits;
    private boolean forSale;
    private long lastSequence;
    private boolean changed;
    private boolean unitsChanged;
    private boolean deficitChanged;
    private boolean isShort;
    private boolean reviewed;

    /// @param waiting all orders in the backorder queue, of which perhaps only the first few are
    ///   loaded
    /// @param openUnits the number of units that were free when the backorder queue began and are
    ///   still for sale
    /// @param forSale whether new orders are taken
    /// @param lastSequence the sequence number of the order that joined the backorder queue last
    /// @param version the version of the product's last event; 0 if there was none
    /// @param reorder the reorder policy; absent if the product is never reordered
    public Stock(
            ProductId productId,
            LocalizedText title,
            long price,
            int onHand,
            int held,
            int waiting,
            int openUnits,
            boolean forSale,
            long lastSequence,
            long version,
            @Nullable ReorderPolicy reorder) {
        this.productId = productId;
        this.title = title;
        this.price = price;
        this.reorder = reorder;
        this.onHand = onHand;
        this.held = held;
        this.waiting = waiting;
        this.openUnits = openUnits;
        this.forSale = forSale;
        this.lastSequence = lastSequence;
        this.versionBefore = version;
        this.availableBefore = available();
        this.onHandBefore = onHand;
        this.heldBefore = held;
        this.sequenceBefore = lastSequence;
        this.lowestFree = free();
    }

    /// Makes each unit a case of so many bottles. No rule of the stock depends on this; the replies
    /// pass it on.
    public Stock inPacksOf(int bottles) {
        packSize = bottles;
        return this;
    }

    /// Sets the size of a bottle, which the replies to a sale pass on.
    public Stock inBottlesOf(int millilitres) {
        bottleMl = millilitres;
        return this;
    }

    int unitMl() {
        return bottleMl * packSize;
    }

    int packSize() {
        return packSize;
    }

    /// Adds the stored deficit.
    public Stock withDeficit(Deficit stored) {
        deficit = stored;
        return this;
    }

    void setDeficit(Deficit next) {
        deficit = next;
        deficitChanged = true;
        changed = true;
    }

    public Deficit deficit() {
        return deficit;
    }

    /// Returns the units that paid orders lack. While there are any, no units are on hand.
    public int missing() {
        return deficit.units();
    }

    /// Adds the first backorders.
    public void loadBackorders(Collection<Hold> head) {
        backorders.addAll(head);
    }

    /// Units that a new order can have. Units that were free when the backorder queue began stay
    /// for sale. Units that arrive later are kept for the first backorder until it has enough.
    public int available() {
        return forSale ? reservableUnits() : 0;
    }

    /// Like [#available], but ignores whether the product is for sale.
    int reservableUnits() {
        return waiting > 0 ? Math.min(openUnits, free()) : free();
    }

    /// The event that follows from this transaction's changes, if any.
    Optional<ProductEvent> events(Instant now) {
        if (isReplenished()) {
            return Optional.of(new StockReplenished(productId, version(), title, available(), now));
        }
        return isDepleted()
                ? Optional.of(new StockDepleted(productId, version(), title.en(), now))
                : Optional.empty();
    }

    private boolean isReplenished() {
        return availableBefore == 0 && available() > 0;
    }

    private boolean isDepleted() {
        return availableBefore > 0 && available() == 0;
    }

    /// Whether the product has just run out, or was reviewed while no units are available.
    boolean isSoldOut() {
        return isDepleted() || (reviewed && available() == 0);
    }

    /// The version of the product's last event, including the event that this transaction causes.
    public long version() {
        return isReplenished() || isDepleted() ? versionBefore + 1 : versionBefore;
    }

    /// Returns what to order from the supplier. More is ordered if a reservation was rejected, if
    /// the last unit was sold while there are backorders, or if the units have changed and are at
    /// or below the reorder point.
    Optional<ReorderNeed> reorderNeed() {
        if (reorder == null || !forSale) {
            return Optional.empty();
        }
        boolean low = (unitsChanged || reviewed) && available() <= reorder.point();
        boolean backordersAreShort = isDepleted() && waiting > 0;
        return isShort || low || backordersAreShort
                ? Optional.of(new ReorderNeed(productId, reorder.quantity()))
                : Optional.empty();
    }

    /// Returns the free units with which this stock could have been loaded, for the same
    /// reservations, events and reorders. A new rule that depends on the free units must narrow it.
    public Tolerance tolerance() {
        int freeBefore = onHandBefore - heldBefore;
        if (isShort || lowestFree == 0 || lastSequence != sequenceBefore) {
            return new Tolerance(freeBefore, freeBefore);
        }
        long neverSoldOut = freeBefore - lowestFree + 1L;
        if (reorder == null) {
            return new Tolerance(neverSoldOut, Long.MAX_VALUE);
        }
        long endsAtReorderPoint = (long) freeBefore - free() + reorder.point();
        return free() <= reorder.point()
                ? new Tolerance(neverSoldOut, endsAtReorderPoint)
                : new Tolerance(Math.max(neverSoldOut, endsAtReorderPoint + 1), Long.MAX_VALUE);
    }

    /// An inclusive range of free units.
    public record Tolerance(long freeMin, long freeMax) {}

    /// Records that a reservation requested more units than there are.
    void markForReorder() {
        isShort = true;
    }

    /// Marks the product as new or changed, so that reorders and advertisements are checked.
    void review() {
        reviewed = true;
        isShort |= waiting > 0 && available() == 0;
    }

    void setForSale(boolean forSale) {
        this.forSale = forSale;
        changed = true;
    }

    public boolean isForSale() {
        return forSale;
    }

    int free() {
        return onHand - held;
    }

    /// Holds units that are for sale.
    void hold(int quantity) {
        take(quantity);
        openUnits = Math.max(0, openUnits - quantity);
    }

    /// Holds units for the first backorder: those kept for it, then those still for sale.
    void holdForBackorder(int quantity) {
        take(quantity);
        openUnits = Math.min(openUnits, free());
    }

    private void take(int quantity) {
        if (quantity > free()) {
            throw new IllegalStateException(
                    "%s has %d units free, not %d".formatted(productId, free(), quantity));
        }
        held += quantity;
        unitsChanged();
    }

    void release(int quantity) {
        held -= quantity;
        unitsChanged();
    }

    void sell(int quantity) {
        held -= quantity;
        onHand -= quantity;
        unitsChanged();
    }

    /// Writes off units that a sale or an order holds.
    void writeOffHeld(int quantity) {
        held -= quantity;
        onHand -= quantity;
        unitsChanged();
    }

    void receive(int quantity) {
        onHand += quantity;
        unitsChanged();
    }

    /// Adds units that were found, or writes units off if the quantity is negative. Held units
    /// cannot be written off.
    ///
    /// @return false if too few units are free to be written off
    boolean correct(int quantity) {
        if (free() + quantity < 0) {
            return false;
        }
        onHand = Math.addExact(onHand, quantity);
        openUnits = Math.min(openUnits, free());
        unitsChanged();
        return true;
    }

    private void unitsChanged() {
        lowestFree = Math.min(lowestFree, free());
        unitsChanged = true;
        changed = true;
    }

    /// Restocks sold units. They stay held until the caller releases them to a sale or the stock.
    void restock(int quantity) {
        onHand += quantity;
        held += quantity;
        unitsChanged();
    }

    /// @return the order's sequence in the backorder queue
    long addBackorder() {
        if (waiting == 0) {
            openUnits = free();
        }
        waiting++;
        changed = true;
        return ++lastSequence;
    }

    void removeBackorder(Hold hold) {
        waiting--;
        backorders.removeIf(backorder -> backorder.orderId().equals(hold.orderId()));
        changed = true;
    }

    /// The first backorder, if it is loaded.
    @Nullable Hold head() {
        return backorders.peek();
    }

    public ProductId productId() {
        return productId;
    }

    public LocalizedText title() {
        return title;
    }

    public long price() {
        return price;
    }

    public int onHand() {
        return onHand;
    }

    public int held() {
        return held;
    }

    public int onHandChange() {
        return onHand - onHandBefore;
    }

    public int heldChange() {
        return held - heldBefore;
    }

    public int waiting() {
        return waiting;
    }

    public int openUnits() {
        return openUnits;
    }

    public long lastSequence() {
        return lastSequence;
    }

    public boolean isChanged() {
        return changed;
    }

    public boolean isDeficitChanged() {
        return deficitChanged;
    }
}
