package com.winemall.product.stock;

import com.winemall.product.stock.core.StockBatch;

/// A watcher is called with every stored batch, inside its transaction and with the stock locked.
/// It must return at once for a batch that does not concern it.
@FunctionalInterface
public interface StockWatcher {

    void changed(StockBatch batch);
}
