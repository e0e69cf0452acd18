package com.winemall.product.stock;

import com.winemall.contracts.ProductId;
import java.util.Map;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// Passes the stock of a new or changed product to the [StockWatcher]s: it may be below a new
/// reorder point, for example.
@Component
@Transactional(propagation = Propagation.MANDATORY)
public class ReviewStockHandler {

    private final StockChangeService changes;

    ReviewStockHandler(StockChangeService changes) {
        this.changes = changes;
    }

    /// Reviews several products at once. All of them must exist.
    ///
    /// @param forSale whether each product accepts new orders from now on
    public void handleAll(Map<ProductId, Boolean> forSale) {
        if (forSale.isEmpty()) {
            return;
        }
        changes.changeAll(
                forSale.keySet(),
                batch ->
                        forSale.forEach((productId, isForSale) -> {
                            batch.setForSale(productId, isForSale);
                            batch.review(productId);
                        }));
    }
}
