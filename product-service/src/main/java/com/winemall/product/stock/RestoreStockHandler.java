package com.winemall.product.stock;

import com.winemall.audit.order.RestoreStock;
import com.winemall.contracts.AdjustedLine;
import com.winemall.contracts.OrderId;
import java.time.Clock;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Restores the stock of a paid order, for all its lines or for none.
@Component
public class RestoreStockHandler {

    private final StockRepository stocks;
    private final StockChangeService changes;
    private final TransactionOperations transaction;
    private final Clock clock;

    RestoreStockHandler(
            StockRepository stocks,
            StockChangeService changes,
            TransactionOperations transaction,
            Clock clock) {
        this.stocks = stocks;
        this.changes = changes;
        this.transaction = transaction;
        this.clock = clock;
    }

    /// @param isPreview whether to store nothing
    public RestoreStock.Outcome handle(RestoreStock command, boolean isPreview) {
        Set<OrderId> orders = new HashSet<>(command.displaced());
        orders.add(command.orderId());
        var products =
                command.lines().stream().map(AdjustedLine::productId).collect(Collectors.toSet());
        var sales = Set.copyOf(command.sales().values());
        return transaction.execute(status -> {
            var batch = stocks.load(products, orders, sales, clock.instant());
            var outcome = batch.handle(command);
            if (isPreview || !outcome.isComplete()) {
                status.setRollbackOnly();
            } else {
                changes.store(batch);
            }
            return outcome;
        });
    }
}
