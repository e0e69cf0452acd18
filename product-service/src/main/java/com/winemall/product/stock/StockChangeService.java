package com.winemall.product.stock;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.reply.OrderReply;
import com.winemall.product.stock.core.StockBatch;
import com.winemall.starter.messaging.outbox.Outbox;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Stores what a transaction has changed, and sends the messages that reply to no command: those to
/// the sagas of backorders, those to planned sales, and events about products. A redelivered poll
/// would not produce them again, so they go through the outbox.
@Component
class StockChangeService {

    private final StockRepository stocks;
    private final Outbox outbox;
    private final List<StockWatcher> watchers;
    private final Clock clock;
    private final ReplyPricer pricer;

    StockChangeService(
            StockRepository stocks,
            Outbox outbox,
            List<StockWatcher> watchers,
            Clock clock,
            ReplyPricer pricer) {
        this.stocks = stocks;
        this.outbox = outbox;
        this.watchers = watchers;
        this.clock = clock;
        this.pricer = pricer;
    }

    /// Changes the stock of one product.
    ///
    /// @return empty if there is no such product
    <T> Optional<T> change(ProductId productId, Function<StockBatch, T> change) {
        return change(productId, Set.of(), change);
    }

    /// @param sales the sales whose allotments the change needs
    <T> Optional<T> change(ProductId productId, Set<SaleId> sales, Function<StockBatch, T> change) {
        var batch = stocks.load(Set.of(productId), Set.of(), sales, clock.instant());
        if (!batch.has(productId)) {
            return Optional.empty();
        }
        var result = change.apply(batch);
        store(batch);
        return Optional.of(result);
    }

    void changeAll(Set<ProductId> products, Consumer<StockBatch> change) {
        var batch = stocks.load(products, clock.instant());
        change.accept(batch);
        store(batch);
    }

    void store(StockBatch batch) {
        stocks.store(batch);
        publish(batch);
    }

    /// @return false after a conflict; nothing is stored or sent then
    boolean tryStore(StockRepository.Snapshot snapshot) {
        boolean stored = snapshot.tryStore();
        if (stored) {
            publish(snapshot.batch());
        }
        return stored;
    }

    private void publish(StockBatch batch) {
        var announcements = batch.announcements().stream().map(StockReplies::outgoing).toList();
        outbox.add(
                Stream.concat(
                                pricer.withTerms(announcements, Map.of(), clock.instant()).stream(),
                                batch.events().stream().map(ProductEvents::outgoing))
                        .toList());
        outbox.add(
                Stream.<OrderReply>concat(batch.notices().stream(), batch.earmarked().stream())
                        .map(StockReplies::outgoing)
                        .toList());
        watchers.forEach(watcher -> watcher.changed(batch));
    }
}
