package com.winemall.product.stock;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.product.stock.core.Hold;
import com.winemall.product.stock.core.StockBatch;
import com.winemall.product.stock.core.StockMovement;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Stock and holds, as far as commands need them.
public interface StockRepository {

    /// Locks the stock of these products and of the sales' allotments, ordered by product id, and
    /// reads the previous holds of the orders. An unknown product has no stock in the batch.
    ///
    /// @param withAllClaims whether to add all open allotments of these products, and all orders
    ///   whose units are in the shop
    StockBatch load(
            Set<ProductId> products,
            Set<OrderId> orders,
            Set<SaleId> sales,
            boolean withAllClaims,
            Instant now);

    default StockBatch load(
            Set<ProductId> products, Set<OrderId> orders, Set<SaleId> sales, Instant now) {
        return load(products, orders, sales, false, now);
    }

    default StockBatch load(Set<ProductId> products, Instant now) {
        return load(products, Set.of(), Set.of(), now);
    }

    void store(StockBatch batch);

    /// Reads the stock of these products and the holds of these orders without locks (ADR 5).
    ///
    /// @return empty if the commands could affect other orders or a planned sale, and so need
    ///   [#load]
    Optional<Snapshot> snapshot(Set<ProductId> products, Set<OrderId> orders, Instant now);

    /// A batch under optimistic concurrency control.
    interface Snapshot {

        /// The batch has no allotments.
        StockBatch batch();

        /// Whether any of the orders has units from a sale's allotment.
        boolean hasHoldsOfSales();

        /// Locks the stock, validates the batch's decisions and stores them, in one round trip.
        ///
        /// @return false if another transaction has invalidated them; nothing is stored then
        boolean tryStore();
    }

    /// Returns the products whose ledger has a movement of this kind and reference.
    Set<ProductId> inLedger(List<StockMovement> movements);

    default boolean isInLedger(ProductId productId, StockMovement.Kind kind, String reference) {
        return !inLedger(List.of(new StockMovement(productId, kind, 0, reference))).isEmpty();
    }

    /// Records which member of staff or API key has entered the movements. Call it in the
    /// transaction that has stored them.
    void recordAuthor(List<StockMovement> movements, String name);

    default void recordAuthor(
            ProductId productId, StockMovement.Kind kind, String reference, String name) {
        recordAuthor(List.of(new StockMovement(productId, kind, 0, reference)), name);
    }

    /// Products with expired waits, with a short order that was sent, or with enough free units for
    /// the first backorder.
    List<ProductId> toSweep(Instant now, int max);

    /// Stores and returns the positions of backorders that have moved up.
    List<Hold> updatePositions(int max);

    /// Returns the holds that have units and were last changed before this time.
    List<Hold> unpaidBefore(Instant time);

    Holds holds();

    /// @param held the number of holds that have units
    /// @param waiting the number of backorders
    /// @param waitingSince when the first of them joined
    record Holds(long held, long waiting, @Nullable Instant waitingSince) {}

    /// Locks the stock and returns the version of the next event about the product.
    long nextVersion(ProductId productId);
}
