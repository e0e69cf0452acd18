package com.winemall.product.stock;

import com.winemall.contracts.ProductId;
import com.winemall.product.stock.core.StockMovement;
import com.winemall.starter.IdGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Corrects the number of units on hand: some broke, were found, or were entered incorrectly.
@Component
@Transactional
public class CorrectStockHandler {

    private static final Logger log = LoggerFactory.getLogger(CorrectStockHandler.class);

    private final StockRepository stocks;
    private final StockChangeService changes;
    private final IdGenerator ids;

    CorrectStockHandler(StockRepository stocks, StockChangeService changes, IdGenerator ids) {
        this.stocks = stocks;
        this.changes = changes;
        this.ids = ids;
    }

    /// @param quantity the change in units; negative to write units off
    /// @return false if too few units are free
    public boolean handle(ProductId productId, int quantity, String reason, String by) {
        var reference = ids.next().toString();
        boolean isCorrected =
                changes.change(
                                productId,
                                batch -> batch.correct(productId, quantity, reason, reference))
                        .orElse(false);
        if (isCorrected) {
            stocks.recordAuthor(productId, StockMovement.Kind.CORRECTED, reference, by);
            log.atInfo()
                    .addKeyValue("productId", productId)
                    .addKeyValue("quantity", quantity)
                    .log("stock corrected");
        }
        return isCorrected;
    }
}
