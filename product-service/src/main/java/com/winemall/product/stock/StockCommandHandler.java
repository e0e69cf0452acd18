package com.winemall.product.stock;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.product.AllotmentCommand;
import com.winemall.contracts.product.AllotmentCommand.AllotStock;
import com.winemall.contracts.product.AllotmentCommand.EarmarkStock;
import com.winemall.contracts.product.AllotmentCommand.PromiseAllotment;
import com.winemall.contracts.product.AllotmentCommand.ReduceAllotment;
import com.winemall.contracts.product.AllotmentCommand.ReturnAllotment;
import com.winemall.contracts.product.EarmarkSwap;
import com.winemall.contracts.product.ProductCommand;
import com.winemall.contracts.product.StockCommand;
import com.winemall.contracts.product.StockCommand.CommitStock;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import com.winemall.product.stock.core.StockBatch;
import com.winemall.starter.messaging.Outgoing;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Handles a poll of stock commands in one transaction. It first decides without locks, so that
/// instances can sell the same wines in parallel, and falls back to locking (ADR 5).
@Component
@Transactional
public class StockCommandHandler {

    private final StockRepository stocks;
    private final StockChangeService changes;
    private final OfferItemRepository items;
    private final Clock clock;
    private final PriceTermsSource priceTerms;
    private final ReplyPricer pricer;

    StockCommandHandler(
            StockRepository stocks,
            StockChangeService changes,
            OfferItemRepository items,
            Clock clock,
            PriceTermsSource priceTerms,
            ReplyPricer pricer) {
        this.stocks = stocks;
        this.changes = changes;
        this.items = items;
        this.clock = clock;
        this.priceTerms = priceTerms;
        this.pricer = pricer;
    }

    /// @return one reply for each command, in the same order
    public List<Outgoing> handle(List<? extends ProductCommand> commands) {
        var now = clock.instant();
        var scope = scopeOf(commands);
        // The terms are read first, because queries after the decision would prolong its locks.
        var terms =
                priceTerms.termsOf(
                        commands.stream()
                                .filter(ReserveStock.class::isInstance)
                                .map(ReserveStock.class::cast)
                                .toList(),
                        now);
        var replies =
                handleOptimistically(commands, scope, now)
                        .orElseGet(() -> handleLocked(commands, scope, now));
        return pricer.withTerms(replies, terms, now);
    }

    private Optional<List<Outgoing>> handleOptimistically(
            List<? extends ProductCommand> commands, Scope scope, Instant now) {
        if (!scope.sales().isEmpty()) {
            return Optional.empty();
        }
        return stocks.snapshot(scope.products(), scope.orders(), now)
                .filter(snapshot -> !snapshot.hasHoldsOfSales() || onlyCommits(commands))
                .flatMap(snapshot -> {
                    var replies = decide(commands, snapshot.batch());
                    return changes.tryStore(snapshot) ? Optional.of(replies) : Optional.empty();
                });
    }

    /// Committing a hold neither reads nor changes the allotment that it was drawn from.
    private static boolean onlyCommits(List<? extends ProductCommand> commands) {
        return commands.stream().allMatch(CommitStock.class::isInstance);
    }

    private List<Outgoing> handleLocked(
            List<? extends ProductCommand> commands, Scope scope, Instant now) {
        boolean writesOff = commands.stream().anyMatch(StockCommandHandler::writesOff);
        var batch = stocks.load(scope.products(), scope.orders(), scope.sales(), writesOff, now);
        var replies = decide(commands, batch);
        changes.store(batch);
        commands.forEach(this::recordOffer);
        return replies;
    }

    private static List<Outgoing> decide(
            List<? extends ProductCommand> commands, StockBatch batch) {
        List<Outgoing> replies = new ArrayList<>(commands.size());
        for (var command : commands) {
            replies.add(
                    switch (command) {
                        case StockCommand stockCommand ->
                                StockReplies.outgoing(batch.handle(stockCommand));
                        case AllotmentCommand allotmentCommand ->
                                StockReplies.outgoing(batch.handle(allotmentCommand));
                    });
        }
        return replies;
    }

    private void recordOffer(ProductCommand command) {
        if (command instanceof EarmarkStock earmark && earmark.offerId() != null) {
            items.add(earmark.offerId(), earmark.saleId());
        } else if (command instanceof AllotStock allot && allot.offerId() != null) {
            items.add(allot.offerId(), allot.saleId());
        }
    }

    private static List<SaleId> itemsOf(@Nullable EarmarkSwap swap) {
        return swap == null ? List.of() : List.of(swap.firstItemId(), swap.otherItemId());
    }

    private static Scope scopeOf(List<? extends ProductCommand> commands) {
        Set<ProductId> products = new HashSet<>();
        Set<OrderId> orders = new HashSet<>();
        Set<SaleId> sales = new HashSet<>();
        for (var command : commands) {
            switch (command) {
                case StockCommand stockCommand -> {
                    orders.add(stockCommand.orderId());
                    stockCommand.lines().stream().map(OrderLine::productId).forEach(products::add);
                    if (stockCommand instanceof ReserveStock reserve) {
                        reserve.lines().stream()
                                .flatMap(it -> Stream.ofNullable(reserve.saleOf(it.productId())))
                                .forEach(sales::add);
                    }
                }
                case EarmarkStock earmark -> {
                    sales.add(earmark.saleId());
                    sales.addAll(itemsOf(earmark.swap()));
                    products.add(earmark.productId());
                }
                case AllotStock allot -> {
                    sales.add(allot.saleId());
                    products.add(allot.productId());
                }
                case PromiseAllotment promise -> sales.add(promise.saleId());
                case ReduceAllotment reduce -> sales.add(reduce.saleId());
                case ReturnAllotment returnCommand -> {
                    sales.add(returnCommand.saleId());
                    sales.addAll(itemsOf(returnCommand.swap()));
                    if (returnCommand.targetReleaseId() != null) {
                        sales.add(returnCommand.targetReleaseId());
                    }
                }
            }
        }
        return new Scope(products, orders, sales);
    }

    private record Scope(Set<ProductId> products, Set<OrderId> orders, Set<SaleId> sales) {}

    private static boolean writesOff(ProductCommand command) {
        return (command instanceof ReduceAllotment reduce && reduce.writtenOff() > 0)
                || (command instanceof ReturnAllotment returnCommand
                        && returnCommand.writtenOff() != null);
    }
}
