package com.winemall.simulation;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.product.AllotmentCommand;
import com.winemall.contracts.product.AllotmentCommand.AllotStock;
import com.winemall.contracts.product.AllotmentCommand.ReturnAllotment;
import com.winemall.contracts.product.StockCommand;
import com.winemall.product.stock.core.Allotment;
import com.winemall.product.stock.core.Earmark;
import com.winemall.product.stock.core.Hold;
import com.winemall.product.stock.core.Hold.State;
import com.winemall.product.stock.core.Stock;
import com.winemall.product.stock.core.StockBatch;
import com.winemall.product.stock.core.StockMovement;
import com.winemall.starter.clients.api.order.DepartureLookupApi.Departure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The tables of product-service, around the real [StockBatch].
final class SimulatedStock implements SimulatedService {

    static final long PRICE = 10_000;

    static final ProductId WINE = new ProductId(new UUID(0, 1));
    static final SaleId SALE = new SaleId(new UUID(0, 2));

    private final Network network;
    private final Duration skew;
    private final Map<HoldKey, Hold> holds = new LinkedHashMap<>();
    private final Map<SaleId, Allotment> allotments = new LinkedHashMap<>();
    private final Map<SaleId, Earmark> earmarks = new LinkedHashMap<>();
    private final List<Allotment> rejections = new ArrayList<>();
    private final Map<ProductId, Stock> stocks = new LinkedHashMap<>();
    private final Map<ProductId, Integer> received = new HashMap<>();
    private final Map<ProductId, Integer> packSizes = new HashMap<>();
    private final List<StockMovement> corrections = new ArrayList<>();
    private Predicate<OrderId> isSent = _ -> false;

    /// The messages that have not arrived yet; null unless this service lags.
    private List<Message> inFlight;

    private SimulatedService orchestrator;
    private SimulatedService orders;

    SimulatedStock(Network network, Duration skew) {
        this.network = network;
        this.skew = skew;
    }

    /// Begins with units of [#WINE].
    ///
    /// @param allotted units that only orders of [#SALE] get
    SimulatedStock(Network network, Duration skew, int units, int allotted) {
        this(network, skew);
        add(WINE, "Wine", PRICE, 1, units);
        if (allotted > 0) {
            var allot = new AllotStock(new CommandId("allot"), SALE, WINE, allotted, null, null);
            transaction((batch, _) -> batch.handle(allot));
        }
    }

    void add(ProductId wine, String name, long price, int packSize, int units) {
        stocks.put(
                wine,
                new Stock(wine, LocalizedText.of(name, null), price, 0, 0, 0, 0, true, 0, 0, null));
        packSizes.put(wine, packSize);
        receive(wine, units);
    }

    void repliesTo(SimulatedService saga, SimulatedService orderService) {
        orchestrator = saga;
        orders = orderService;
    }

    /// As `ShipmentListener`.
    void knowsSentOrders(Predicate<OrderId> sent) {
        isSent = sent;
    }

    @Override
    public String name() {
        return "product-service";
    }

    /// Receives no commands or handovers while this runs, and catches up afterwards.
    Following lagDuring(Runnable meanwhile) {
        var upToDate = isSent;
        Set<OrderId> inShop = unsent().stream().map(Hold::orderId).collect(Collectors.toSet());
        List<Message> messages = new ArrayList<>();
        isSent = id -> !inShop.contains(id);
        inFlight = messages;
        meanwhile.run();
        isSent = upToDate;
        inFlight = null;
        // As `StockSweepJob`, for a short order that was sent.
        var following = transaction((_, _) -> {});
        messages.forEach(it -> following.and(handle(it)));
        return following;
    }

    @Override
    public Following handle(Message message) {
        if (inFlight != null) {
            inFlight.add(message);
            return Following.nothing();
        }
        return transaction((batch, following) -> {
            switch (message) {
                case StockCommand command ->
                        following.then(
                                orchestrator, Discounts.attach(command, batch.handle(command)));

                case AllotmentCommand command -> following.then(orders, batch.handle(command));
                default -> throw new Violation("product-service got " + message);
            }
        });
    }

    Following receive(int units) {
        return receive(WINE, units);
    }

    Following receive(ProductId wine, int units) {
        int all = received.merge(wine, units, Integer::sum);
        return transaction((batch, _) -> batch.receive(wine, units, "delivery " + all));
    }

    Following sellAtPos(ProductId wine, int units) {
        network.log("the till sells", units);
        return transaction((batch, _) -> batch.sellAtPos(wine, units, "receipt " + now()));
    }

    Following returnAtPos(ProductId wine, int units) {
        return transaction(
                (batch, _) -> batch.returnAtPos(wine, units, found(wine), "void " + now()));
    }

    /// As `Reports.changeFor`: returns the units that the books have in the shop now.
    int inShop(ProductId wine, List<Departure> departures) {
        var departuresById = departures.stream().collect(Collectors.toMap(Departure::id, it -> it));
        int units = onHand(wine);
        int toWriteOff = 0;
        for (var hold : holds.values()) {
            var books = hold.productId().equals(wine) ? booksOf(hold) : null;
            var departure = departuresById.get(hold.orderId().value());
            if (books != null) {
                boolean hasLeft = isSent.test(hold.orderId());
                int gone =
                        departure != null
                                ? departure.units()
                                : hasLeft ? books.bought() : books.writtenOff();
                units += books.bought() - gone;
                if (departure != null && !departure.handedOver() && !hasLeft) {
                    toWriteOff += Math.max(0, gone - books.writtenOff());
                }
            }
        }
        return units - Math.max(0, missing(wine) - toWriteOff);
    }

    /// Returns null unless the order was paid.
    private static PaidUnits booksOf(Hold hold) {
        return switch (hold.state()) {
            case State.Committed sold ->
                    new PaidUnits(hold.quantity() - sold.restocked(), sold.writtenOff());
            case State.Returned(int lost) -> new PaidUnits(lost, lost);
            default -> null;
        };
    }

    /// As `UpdateStockHandler`, for the difference that a count has found.
    Following correct(ProductId wine, int change) {
        if (change == 0) {
            return Following.nothing();
        }
        return change < 0
                ? sellAtPos(wine, -change)
                : transaction((batch, _) -> batch.correct(wine, change, "Found", "count " + now()));
    }

    private List<Hold> unsent() {
        return holds.values().stream()
                .filter(it -> it.state() instanceof State.Committed && !isSent.test(it.orderId()))
                .toList();
    }

    /// Loading a batch ends waits that have expired.
    Following tick() {
        for (var hold : holds.values()) {
            if (hold.state() instanceof State.Backordered) {
                return transaction((_, _) -> {});
            }
        }
        return Following.nothing();
    }

    Following endSale() {
        return transaction((batch, _) ->
                batch.handle(new ReturnAllotment(new CommandId("return"), SALE, null, null, null)));
    }

    private Following transaction(BiConsumer<StockBatch, Following> work) {
        var following = Following.nothing();
        var batch = load();
        batch.loadUnsent(unsent());
        work.accept(batch, following);
        batch.changedStocks().forEach(stock -> stocks.put(stock.productId(), stock));
        batch.movements().stream()
                .filter(it -> it.kind() == StockMovement.Kind.CORRECTED)
                .forEach(corrections::add);
        batch.changedHolds().forEach(this::store);
        batch.changedAllotments().forEach(this::store);
        batch.changedEarmarks().forEach(earmark -> earmarks.put(earmark.saleId(), earmark));
        batch.endedEarmarks().forEach(earmarks::remove);
        batch.earmarked().forEach(reply -> following.throughOutbox(orders, reply));
        batch.notices().forEach(notice -> following.throughOutbox(orders, notice));
        batch.announcements().forEach(reply -> following.throughOutbox(orchestrator, reply));
        stocks.values().forEach(this::checkCounters);
        return following;
    }

    private void store(Hold hold) {
        holds.put(new HoldKey(hold.orderId(), hold.productId()), hold);
    }

    private void store(Allotment allotment) {
        if (allotment.state() instanceof Allotment.State.Rejected) {
            rejections.add(allotment);
        } else {
            allotments.put(allotment.saleId(), allotment);
        }
    }

    /// As `JdbcStockRepository.load`.
    private StockBatch load() {
        return new StockBatch(
                now(),
                stocks.values().stream().map(this::load).toList(),
                Stream.concat(allotments.values().stream(), rejections.stream()).toList(),
                earmarks.values(),
                holds.values());
    }

    private Stock load(Stock stock) {
        var loaded =
                new Stock(
                                stock.productId(),
                                stock.title(),
                                stock.price(),
                                stock.onHand(),
                                stock.held(),
                                stock.waiting(),
                                stock.openUnits(),
                                true,
                                stock.lastSequence(),
                                stock.version(),
                                null)
                        .withDeficit(stock.deficit())
                        .inPacksOf(packSizes.get(stock.productId()));
        if (stock.waiting() > 0) {
            loaded.loadBackorders(
                    holds.values().stream()
                            .filter(hold -> hold.productId().equals(stock.productId()))
                            .filter(hold -> hold.state() instanceof State.Backordered)
                            .sorted(
                                    Comparator.comparing(
                                            hold -> ((State.Backordered) hold.state()).sequence()))
                            .toList());
        }
        return loaded;
    }

    private void checkCounters(Stock stock) {
        var wine = stock.productId();
        int byOrders = 0;
        for (var hold : holds.values()) {
            if (hold.state() instanceof State.Held && hold.productId().equals(wine)) {
                byOrders += hold.quantity();
            }
        }
        int bySales = 0;
        for (var allotment : allotments.values()) {
            if (allotment.state() instanceof Allotment.State.Open(var units, int rest)
                    && units.productId().equals(wine)) {
                if (rest < 0) {
                    throw new Violation("more was drawn than allotted: " + allotment);
                }
                bySales += rest;
            }
        }
        for (var earmark : earmarks.values()) {
            bySales += earmark.productId().equals(wine) ? earmark.units() : 0;
        }
        if (stock.held() != byOrders + bySales || stock.held() > stock.onHand()) {
            throw new Violation(
                    "stock is off: on hand %d, held %d, by orders %d, by sales %d"
                            .formatted(stock.onHand(), stock.held(), byOrders, bySales));
        }
    }

    /// Null if no command about the order has arrived.
    State stateOf(OrderId order) {
        var hold = holdOf(order);
        return hold == null ? null : hold.state();
    }

    Hold holdOf(OrderId order) {
        return holds.get(new HoldKey(order, WINE));
    }

    /// The units that orders hold or have bought.
    int withOrders(ProductId wine) {
        return holds.values().stream()
                .filter(hold -> hold.productId().equals(wine))
                .mapToInt(hold ->
                        switch (hold.state()) {
                            case State.Held _ -> hold.quantity();
                            case State.Committed sold -> hold.quantity() - sold.restocked();
                            default -> 0;
                        })
                .sum();
    }

    Map<ProductId, Integer> unclaimed() {
        return stocks.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, it -> it.getValue().available()));
    }

    int held() {
        return held(WINE);
    }

    int held(ProductId wine) {
        return stocks.get(wine).held();
    }

    int onHand(ProductId wine) {
        return stocks.get(wine).onHand();
    }

    int missing(ProductId wine) {
        return stocks.get(wine).missing();
    }

    /// Units that have left although the books did not have them.
    int found(ProductId wine) {
        return corrected(it ->
                it.productId().equals(wine) && it.reference().startsWith(StockMovement.FOUND));
    }

    /// Returns the units that an open sale can count on, or 0 if it is not open.
    int unitsOf(SaleId sale) {
        var allotment = allotments.get(sale);
        return allotment != null && allotment.state() instanceof Allotment.State.Open(var units, _)
                ? units.quantity() - units.writtenOffElsewhere()
                : 0;
    }

    int writtenOffBy(SaleId sale) {
        return -corrected(it -> it.reference().startsWith(sale + "/"));
    }

    private int corrected(Predicate<StockMovement> some) {
        return corrections.stream().filter(some).mapToInt(StockMovement::quantity).sum();
    }

    /// Units that were paid for, sold at the POS or written off.
    int gone() {
        return gone(WINE);
    }

    int gone(ProductId wine) {
        return received.get(wine) + found(wine) + missing(wine) - onHand(wine);
    }

    private Instant now() {
        return network.now().plus(skew);
    }

    private record HoldKey(OrderId order, ProductId wine) {}

    /// @param bought the units that a paid order has taken from the stock and not returned
    private record PaidUnits(int bought, int writtenOff) {}
}
