package com.winemall.product.stock;

import com.winemall.contracts.ProductId;
import com.winemall.product.stock.core.PosSaleSources;
import com.winemall.product.stock.core.StockBatch;
import com.winemall.product.stock.core.StockMovement;
import java.time.Clock;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Records that units have left the shop without an order. That has happened, so it is never
/// rejected. A method that takes units returns empty if there is no such product.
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

    /// @param reference the POS sale's reference; duplicates are ignored
    public Optional<PosSaleSources> handle(ProductId productId, int units, String reference) {
        return take(new StockMovement(productId, StockMovement.Kind.POS, -units, reference));
    }

    /// Takes units that a count has not found, in the same order as those of a sale.
    public Optional<PosSaleSources> writeOff(
            ProductId productId, int units, String reference, String reason) {
        return take(
                new StockMovement(
                        productId, StockMovement.Kind.CORRECTED, -units, reference, reason));
    }

    /// See [StockBatch#returnAtPos].
    public void restock(ProductId productId, int units, int found, String reference) {
        add(productId, units, batch -> batch.returnAtPos(productId, units, found, reference));
    }

    /// See [StockBatch#findAtCount].
    public void addCounted(ProductId productId, int units, String reference, String reason) {
        add(productId, units, batch -> batch.findAtCount(productId, units, reason, reference));
    }

    private void add(ProductId productId, int units, Consumer<StockBatch> change) {
        var batch = lock(productId).orElseThrow();
        change.accept(batch);
        changes.store(batch);
        log.atInfo()
                .addKeyValue("productId", productId)
                .addKeyValue("quantity", units)
                .log("stock added from the POS");
    }

    /// Returns what a sale would take now.
    public Optional<PosSaleSources> preview(ProductId productId, int units) {
        return lock(productId)
                .map(batch ->
                        batch.sellAtPos(productId, units, "preview").withOffers(items::offerOf));
    }

    private Optional<PosSaleSources> take(StockMovement loss) {
        return lock(loss.productId()).map(batch -> takeOnce(batch, loss));
    }

    private PosSaleSources takeOnce(StockBatch batch, StockMovement loss) {
        if (stocks.isInLedger(loss.productId(), loss.kind(), loss.reference())) {
            return PosSaleSources.NOTHING;
        }
        var sources = batch.take(loss);
        changes.store(batch);
        log.atInfo()
                .addKeyValue("productId", loss.productId())
                .addKeyValue("kind", loss.kind())
                .addKeyValue("quantity", loss.quantity())
                .addKeyValue("unpaidOrders", sources.unpaidOrders().size())
                .addKeyValue("paidOrders", sources.paidOrders().size())
                .log("stock taken");
        return sources.withOffers(items::offerOf);
    }

    /// Loading ends expired holds. That is stored first, so the returned batch may be thrown away.
    private Optional<StockBatch> lock(ProductId productId) {
        var now = clock.instant();
        var swept = stocks.load(Set.of(productId), now);
        if (!swept.has(productId)) {
            return Optional.empty();
        }
        changes.store(swept);
        return Optional.of(stocks.load(Set.of(productId), Set.of(), Set.of(), true, now));
    }
}
