package com.winemall.product.stock;

import static java.util.stream.Collectors.toSet;

import com.winemall.contracts.ProductId;
import com.winemall.product.stock.core.PosSaleSources;
import com.winemall.product.stock.core.StockBatch;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Records that units have left the shop, or come back, without an order. That has happened, so it
/// is never rejected. The number of statements does not depend on the number of products.
@Component
@Transactional
public class RecordPosSaleHandler {

    private static final Logger log = LoggerFactory.getLogger(RecordPosSaleHandler.class);

    private final StockRepository stocks;
    private final StockChangeService changes;
    private final OfferItemRepository items;
    private final Clock clock;

    RecordPosSaleHandler(
            StockRepository stocks,
            StockChangeService changes,
            OfferItemRepository items,
            Clock clock) {
        this.stocks = stocks;
        this.changes = changes;
        this.items = items;
        this.clock = clock;
    }

    /// Ignores a loss whose reference is in the ledger.
    ///
    /// @param posChanges at most one for each product, which must exist
    /// @param by the name of the member of staff or of the API key
    /// @return where the units of each loss were taken from
    public Map<ProductId, PosSaleSources> handle(List<PosChange> posChanges, String by) {
        if (posChanges.isEmpty()) {
            return Map.of();
        }
        var batch = lock(posChanges);
        var sources = apply(posChanges, batch);
        changes.store(batch);
        var movements = posChanges.stream().map(PosChange::movement).toList();
        stocks.recordAuthor(movements, by);
        for (var movement : movements) {
            var taken = sources.getOrDefault(movement.productId(), PosSaleSources.NOTHING);
            log.atInfo()
                    .addKeyValue("productId", movement.productId())
                    .addKeyValue("kind", movement.kind())
                    .addKeyValue("quantity", movement.quantity())
                    .addKeyValue("unpaidOrders", taken.unpaidOrders().size())
                    .addKeyValue("paidOrders", taken.paidOrders().size())
                    .log(movement.quantity() < 0 ? "stock taken" : "stock added from the POS");
        }
        return sources;
    }

    /// Returns what [#handle] would now.
    public Map<ProductId, PosSaleSources> preview(List<PosChange> posChanges) {
        return posChanges.isEmpty() ? Map.of() : apply(posChanges, lock(posChanges));
    }

    private Map<ProductId, PosSaleSources> apply(List<PosChange> posChanges, StockBatch batch) {
        var recorded = stocks.inLedger(posChanges.stream().map(PosChange::movement).toList());
        Map<ProductId, PosSaleSources> sources = new HashMap<>();
        for (var change : posChanges) {
            switch (change) {
                case PosChange.Return(var product, int units, int found, var reference) ->
                        batch.returnAtPos(product, units, found, reference);
                case PosChange.Count(var product, int units, var reference) when units > 0 ->
                        batch.findAtCount(product, units, PosChange.Count.REASON, reference);
                case PosChange.Sale _, PosChange.Count _ -> {
                    var loss = change.movement();
                    sources.put(
                            loss.productId(),
                            recorded.contains(loss.productId())
                                    ? PosSaleSources.NOTHING
                                    : batch.take(loss).withOffers(items::offerOf));
                }
            }
        }
        return sources;
    }

    /// Loading fills backorders. That is stored first, so the returned batch may be thrown away.
    private StockBatch lock(List<PosChange> posChanges) {
        var now = clock.instant();
        var products = posChanges.stream().map(it -> it.movement().productId()).collect(toSet());
        changes.store(stocks.load(products, now));
        return stocks.load(products, Set.of(), Set.of(), true, now);
    }
}
