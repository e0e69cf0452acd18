package com.winemall.product.stock;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.product.stock.core.StockBatch;
import com.winemall.product.stock.core.StockMovement;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Adds received units to the stock, once for each reference, and fills the backorders from them.
@Component
@Transactional
public class ReceiveStockHandler {

    private static final Logger log = LoggerFactory.getLogger(ReceiveStockHandler.class);

    private final StockRepository stocks;
    private final StockChangeService changes;
    private final OfferItemRepository items;

    ReceiveStockHandler(
            StockRepository stocks, StockChangeService changes, OfferItemRepository items) {
        this.stocks = stocks;
        this.changes = changes;
        this.items = items;
    }

    public Outcome handle(ProductId productId, int quantity, String reference) {
        return changes.change(productId, batch -> receive(batch, productId, quantity, reference))
                .orElse(Outcome.UNKNOWN_PRODUCT);
    }

    /// Receives units that a member of staff or an API key has entered, and records who did.
    ///
    /// @param offer the offer that gets the units, if any
    /// @return empty if the offer is not planned or open with this product
    public Optional<Outcome> handleBy(
            String author,
            @Nullable SaleId offer,
            ProductId productId,
            int quantity,
            String reference) {
        var outcome =
                offer == null
                        ? Optional.of(handle(productId, quantity, reference))
                        : handleFor(offer, productId, quantity, reference);
        if (outcome.equals(Optional.of(Outcome.RECEIVED))) {
            stocks.recordAuthor(productId, StockMovement.Kind.RECEIVED, reference, author);
        }
        return outcome;
    }

    /// Gives the received units to an offer, ahead of the backorders.
    ///
    /// @return empty if the offer is not planned or open with this product
    public Optional<Outcome> handleFor(
            SaleId offer, ProductId productId, int quantity, String reference) {
        var saleId = items.itemOf(offer, productId);
        return changes.change(
                        productId,
                        Set.of(saleId),
                        batch -> receiveFor(saleId, batch, productId, quantity, reference))
                .orElse(Optional.of(Outcome.UNKNOWN_PRODUCT));
    }

    private Optional<Outcome> receiveFor(
            SaleId saleId, StockBatch batch, ProductId productId, int quantity, String reference) {
        if (stocks.isInLedger(productId, StockMovement.Kind.RECEIVED, reference)) {
            return Optional.of(Outcome.DUPLICATE);
        }
        return batch.receiveFor(saleId, productId, quantity, reference)
                ? Optional.of(logReceived(productId, quantity, reference))
                : Optional.empty();
    }

    private Outcome receive(StockBatch batch, ProductId productId, int quantity, String reference) {
        // With the stock locked, two receipts of one reference cannot both be new.
        if (stocks.isInLedger(productId, StockMovement.Kind.RECEIVED, reference)) {
            return Outcome.DUPLICATE;
        }
        batch.receive(productId, quantity, reference);
        return logReceived(productId, quantity, reference);
    }

    private static Outcome logReceived(ProductId productId, int quantity, String reference) {
        log.atInfo()
                .addKeyValue("productId", productId)
                .addKeyValue("quantity", quantity)
                .addKeyValue("reference", reference)
                .log("stock received");
        return Outcome.RECEIVED;
    }

    public enum Outcome {
        RECEIVED,
        DUPLICATE,
        UNKNOWN_PRODUCT
    }
}
