package com.winemall.product.stock.core;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.product.ProductEvent;
import com.winemall.contracts.reply.AllotmentReply.StockEarmarked;
import com.winemall.contracts.reply.OrderReply;
import com.winemall.contracts.reply.StockReply;
import com.winemall.product.stock.core.Hold.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// Stocks and holds in memory instead of a database.
final class InMemoryStocks {

    static final String NAME = "A wine";
    static final String NAME_KO = "와인";
    static final LocalizedText TITLE = LocalizedText.of(NAME, NAME_KO);
    static final long PRICE = 30_000;

    private final Map<ProductId, Stock> stocks = new LinkedHashMap<>();
    private final Map<OrderId, Map<ProductId, Hold>> holds = new HashMap<>();
    private final Map<String, Allotment> allotments = new LinkedHashMap<>();
    private final Map<SaleId, Earmark> earmarks = new LinkedHashMap<>();
    private final List<StockEarmarked> earmarkNews = new ArrayList<>();
    private final List<OrderReply> notices = new ArrayList<>();
    private final Set<OrderId> sent = new HashSet<>();
    private final List<StockMovement> movements = new ArrayList<>();
    private final List<StockReply> announcements = new ArrayList<>();
    private final List<ProductEvent> events = new ArrayList<>();

    void put(ProductId wine, int onHand) {
        stocks.put(wine, new Stock(wine, TITLE, PRICE, onHand, 0, 0, 0, true, 0, 0, null));
    }

    Stock stock(ProductId wine) {
        return stocks.get(wine);
    }

    List<StockMovement> movements() {
        return movements;
    }

    List<StockReply> announcements() {
        return announcements;
    }

    List<ProductEvent> events() {
        return events;
    }

    Collection<Earmark> earmarks() {
        return earmarks.values();
    }

    List<StockEarmarked> earmarkNews() {
        return earmarkNews;
    }

    List<OrderReply> notices() {
        return notices;
    }

    void send(OrderId order) {
        sent.add(order);
    }

    List<Hold> unsent() {
        return allHolds().stream()
                .filter(hold ->
                        hold.state() instanceof State.Committed && !sent.contains(hold.orderId()))
                .toList();
    }

    /// Units of a wine that orders hold.
    int heldByOrders(ProductId wine) {
        return allHolds().stream()
                .filter(hold -> hold.productId().equals(wine) && hold.state() instanceof State.Held)
                .mapToInt(Hold::quantity)
                .sum();
    }

    /// Units of a wine that are allotted to sales and unsold.
    int allotted(ProductId wine) {
        return allotments.values().stream()
                .map(Allotment::state)
                .filter(Allotment.State.Open.class::isInstance)
                .map(Allotment.State.Open.class::cast)
                .filter(open -> open.units().productId().equals(wine))
                .mapToInt(Allotment.State.Open::remaining)
                .sum();
    }

    <R> List<R> inOneTransaction(Instant now, Function<StockBatch, List<R>> work) {
        Map<ProductId, Stock> loaded = new LinkedHashMap<>();
        stocks.values().forEach(stock -> loaded.put(stock.productId(), copyOf(stock)));

        var batch =
                new StockBatch(
                        now, loaded.values(), allotments.values(), earmarks.values(), allHolds());
        batch.loadUnsent(unsent());
        var replies = work.apply(batch);
        stocks.putAll(loaded);
        batch.changedHolds().forEach(this::store);
        batch.changedAllotments()
                .forEach(it -> allotments.put(it.saleId() + "/" + it.commandId(), it));
        batch.changedEarmarks().forEach(it -> earmarks.put(it.saleId(), it));
        batch.endedEarmarks().forEach(earmarks::remove);
        earmarkNews.addAll(batch.earmarked());
        notices.addAll(batch.notices());
        movements.addAll(batch.movements());
        announcements.addAll(batch.announcements());
        events.addAll(batch.events());
        return replies;
    }

    private Stock copyOf(Stock stock) {
        var copy =
                new Stock(
                        stock.productId(),
                        stock.title(),
                        stock.price(),
                        stock.onHand(),
                        stock.held(),
                        stock.waiting(),
                        stock.openUnits(),
                        stock.isForSale(),
                        stock.lastSequence(),
                        stock.version(),
                        null);
        copy.withDeficit(stock.deficit());
        copy.loadBackorders(
                allHolds().stream()
                        .filter(hold -> hold.productId().equals(stock.productId()))
                        .filter(hold -> hold.state() instanceof State.Backordered)
                        .sorted(Comparator.comparingLong(InMemoryStocks::place))
                        .toList());
        return copy;
    }

    private static long place(Hold hold) {
        return hold.state() instanceof State.Backordered waiting ? waiting.sequence() : 0;
    }

    private Collection<Hold> allHolds() {
        return holds.values().stream().flatMap(lines -> lines.values().stream()).toList();
    }

    private void store(Hold hold) {
        holds.computeIfAbsent(hold.orderId(), _ -> new HashMap<>()).put(hold.productId(), hold);
    }
}
