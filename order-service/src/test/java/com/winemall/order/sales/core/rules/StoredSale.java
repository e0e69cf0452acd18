package com.winemall.order.sales.core.rules;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.order.SaleNotice;
import com.winemall.contracts.product.AllotmentCommand;
import com.winemall.contracts.product.AllotmentCommand.AllotStock;
import com.winemall.contracts.product.AllotmentCommand.EarmarkStock;
import com.winemall.contracts.product.AllotmentCommand.ReduceAllotment;
import com.winemall.contracts.product.AllotmentCommand.ReturnAllotment;
import com.winemall.contracts.reply.AllotmentReply;
import com.winemall.contracts.reply.AllotmentReply.AllotmentReduced;
import com.winemall.contracts.reply.AllotmentReply.AllotmentRejected;
import com.winemall.contracts.reply.AllotmentReply.AllotmentReturned;
import com.winemall.contracts.reply.AllotmentReply.StockAllotted;
import com.winemall.contracts.reply.AllotmentReply.StockEarmarked;
import com.winemall.order.orders.core.fulfilment.ClosedDays;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.order.OrderTimes;
import com.winemall.order.sales.core.allocation.AllocationLogEntry;
import com.winemall.order.sales.core.allocation.AllocationOrder;
import com.winemall.order.sales.core.allocation.AllocationRequest;
import com.winemall.order.sales.core.allocation.Share;
import com.winemall.order.sales.core.ballot.WonOrder;
import com.winemall.order.sales.core.sale.Leftover;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.ReleasePoolService;
import com.winemall.order.sales.core.sale.Safeguards;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleContext;
import com.winemall.order.sales.core.sale.SaleEffects;
import com.winemall.order.sales.core.sale.SaleKind;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.core.sale.SaleRejection;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.sales.core.sale.Tier;
import com.winemall.order.sales.core.shares.AllocationBalances;
import com.winemall.order.sales.core.shares.LockedShare;
import com.winemall.order.sales.core.shares.LockedShares;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A sale and its records in memory. Each call is one transaction, as with `SaleChangeService`.
public final class StoredSale implements SaleRecordRepository, ReleasePoolService {

    public static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    public static final Instant END = NOON.plusSeconds(3_600);
    public static final long PRICE = 29_000;
    public static final SaleId ID = new SaleId(new UUID(1, 1));
    public static final ProductId WINE = new ProductId(new UUID(2, 1));
    static final CustomerId KIM = new CustomerId(new UUID(3, 1));
    static final CustomerId LEE = new CustomerId(new UUID(3, 2));
    static final LocalizedText TITLE = LocalizedText.of("Gaja Barbaresco 2019", "가야 바르바레스코 2019");
    static final String STAFF = "merchant";

    private static final Duration A_WHILE = Duration.ofSeconds(5);

    private static final OrderTimes ORDER_TIMES = new OrderTimes(A_WHILE, A_WHILE, A_WHILE);

    public Sale sale;
    public Instant now = NOON.minus(Duration.ofDays(1));
    int packSize = 1;

    final List<AllotmentCommand> commands = new ArrayList<>();
    final List<SaleNotice> notices = new ArrayList<>();
    final List<Order> orders = new ArrayList<>();
    final List<AllocationLogEntry> log = new ArrayList<>();
    final List<String> pool = new ArrayList<>();
    final Map<CustomerId, Share> shares = new LinkedHashMap<>();

    /// An order is UNPAID unless it is listed here.
    final Map<OrderId, AllocationOrder.State> states = new HashMap<>();

    /// The order of a lot is unpaid and has all its units unless it is listed here.
    final Map<OrderId, WonOrder> wonOrders = new HashMap<>();

    private final InMemoryBallotRecordRepository ballot =
            new InMemoryBallotRecordRepository(lot ->
                    wonOrders.getOrDefault(
                            lot.orderId(),
                            new WonOrder(
                                    OrderStatus.NOTPAYED,
                                    null,
                                    now,
                                    now,
                                    lot.granted(),
                                    0,
                                    0,
                                    0,
                                    lot.granted(),
                                    false,
                                    null,
                                    null)));

    final List<AllocationRequest> openRequests = new ArrayList<>();
    final List<AllocationRequest> decidedRequests = new ArrayList<>();
    final List<CustomerId> participants = new ArrayList<>();
    final Set<OrderId> cancellable = new LinkedHashSet<>();
    SaleStatus transferTarget = SaleStatus.OPEN;
    UnitsLeft unitsLeft = new UnitsLeft(0, false);
    int unitsAllowed = Integer.MAX_VALUE;
    ClosedDays closedDays = ClosedDays.NONE;
    Duration timeToPay = Duration.ofDays(1);
    int openOrders;
    int takenFromPool;
    boolean isTargetRelease;
    boolean hasUndecidedOrders;
    boolean hasWaitingCustomers;
    boolean isPoolClosed;
    boolean isPoolPaused;

    private StoredSale(SaleKind kind, SalePlan plan, Leftover leftover) {
        sale = Sale.planned(ID, new Sale.Item(ID, 0), kind, plan, leftover, now);
        then(LockedSale::schedule);
    }

    /// A sale of five units from noon to one, which was planned a day before.
    public static StoredSale planned(SaleKind kind) {
        return new StoredSale(kind, plan(5), Leftover.FOR_SALE);
    }

    static StoredSale open(SaleKind kind) {
        var stored = planned(kind).at(NOON.minus(A_WHILE)).earmarked(5).allotted();
        return stored.at(NOON).tick();
    }

    public static SalePlan plan(int quantity, Tier... tiers) {
        return new SalePlan(
                "Noon",
                WINE,
                quantity,
                PRICE,
                NOON,
                END,
                1,
                false,
                null,
                List.of(tiers),
                null,
                Safeguards.NONE,
                null,
                List.of(),
                0,
                null);
    }

    StoredSale at(Instant time) {
        now = time;
        return this;
    }

    /// Lets the polling job handle the sale at its next due time, unless that is in the past.
    StoredSale whenDue() {
        var due = Objects.requireNonNull(sale.dueAt());
        return at(due.isAfter(now) ? due : now).tick();
    }

    /// Lets the polling job handle the sale if something is due.
    StoredSale tick() {
        var cancellation = sale.cancellation();
        boolean isDue =
                Stream.of(sale.dueAt(), cancellation == null ? null : cancellation.dueAt())
                        .anyMatch(it -> it != null && !it.isAfter(now));
        return isDue ? then(LockedSale::handleDue) : this;
    }

    StoredSale earmarked(int units) {
        return reply(new StockEarmarked(last(EarmarkStock.class).commandId(), ID, units));
    }

    StoredSale allotted() {
        var requested = last(AllotStock.class);
        return reply(
                new StockAllotted(
                        requested.commandId(),
                        ID,
                        requested.quantity(),
                        PRICE,
                        TITLE,
                        750 * packSize));
    }

    StoredSale rejected(int available) {
        var requested = last(AllotStock.class);
        return reply(
                new AllotmentRejected(requested.commandId(), ID, requested.quantity(), available));
    }

    StoredSale reduced() {
        var requested = last(ReduceAllotment.class);
        return reply(
                new AllotmentReduced(
                        requested.commandId(), ID, requested.returned() + requested.writtenOff()));
    }

    /// Promises units to a customer: as an admission, or as a share.
    StoredSale promising(int units) {
        takenFromPool = units;
        if (!sale.isRelease()) {
            list(Map.of(KIM, units));
        }
        return this;
    }

    StoredSale returned(int units) {
        return reply(new AllotmentReturned(last(ReturnAllotment.class).commandId(), ID, units));
    }

    private StoredSale reply(AllotmentReply reply) {
        if (!change(it -> it.allotment().apply(reply))) {
            throw new AssertionError(sale + " has ignored " + reply);
        }
        return this;
    }

    <C extends AllotmentCommand> C last(Class<C> type) {
        return commands.reversed().stream()
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElseThrow();
    }

    /// Closes the sale; the pool of a release reports at once that its admissions are stored.
    StoredSale ended() {
        then(LockedSale::close);
        return sale.isRelease() ? then(locked -> locked.closing().admissionsStored()).tick() : this;
    }

    Optional<SaleRejection> list(Map<CustomerId, Integer> rows) {
        var list = new NewAllocationList(new TreeMap<>());
        rows.forEach((customer, units) -> list.rows().put(customer, List.of(units)));
        return change(it -> list.applyTo(it.offer, STAFF))
                .map(NewAllocationList.RejectedColumn::rejection);
    }

    public StoredSale then(Consumer<LockedSale> rule) {
        return change(locked -> {
            rule.accept(locked);
            return this;
        });
    }

    public <R> R change(Function<LockedSale, R> rule) {
        var locked = new LockedOffer(new Offer(List.of(sale)), _ -> this, context()).first();
        var result = rule.apply(locked);
        locked.offer.finish();
        sale = locked.current();
        store(locked.effects());
        return result;
    }

    <R> R changeShare(CustomerId customer, Function<LockedShare, R> rule) {
        var locked =
                new LockedShares(new Offer(List.of(sale)), _ -> balancesOf(customer), context());
        var result = rule.apply(locked.of(customer));
        store(locked.effectsOf(sale));
        return result;
    }

    SaleContext context() {
        return new SaleContext(
                now,
                UUID::randomUUID,
                ORDER_TIMES,
                this,
                requested ->
                        requested.stream()
                                .collect(
                                        Collectors.toMap(
                                                Order::id,
                                                it -> Math.min(it.bill().units(), unitsAllowed))),
                _ -> packSize,
                closedDays,
                timeToPay);
    }

    void store(SaleEffects effects) {
        commands.addAll(effects.commands());
        notices.addAll(effects.notices());
        orders.addAll(effects.placedOrders());
        log.addAll(effects.log());
        shares.putAll(effects.shares());
        shares.keySet().removeAll(effects.unlisted());
        cancellable.removeAll(effects.cancelledOrders());
        decidedRequests.addAll(effects.requests());
        effects.requests()
                .forEach(request -> openRequests.removeIf(it -> it.id().equals(request.id())));
    }

    @Override
    public AllocationBalances balances() {
        return balances(_ -> true);
    }

    @Override
    public AllocationBalances balancesOf(CustomerId customer) {
        return balances(customer::equals);
    }

    private AllocationBalances balances(Predicate<CustomerId> filter) {
        List<AllocationOrder> draws = new ArrayList<>();
        for (var entry : log) {
            if (entry.orderId() != null
                    && entry.customerId() != null
                    && filter.test(entry.customerId())) {
                draws.add(
                        new AllocationOrder(
                                entry.action(),
                                entry.customerId(),
                                entry.orderId(),
                                entry.quantity(),
                                entry.quantity(),
                                entry.requestKey(),
                                states.getOrDefault(
                                        entry.orderId(), AllocationOrder.State.UNPAID)));
            }
        }
        return new AllocationBalances(
                shares.values().stream().filter(it -> filter.test(it.customerId())).toList(),
                draws);
    }

    @Override
    public InMemoryBallotRecordRepository ballot() {
        return ballot;
    }

    @Override
    public boolean hasCustomers() {
        return !orders.isEmpty() || !participants.isEmpty();
    }

    @Override
    public boolean hasWaitingCustomers() {
        return hasWaitingCustomers;
    }

    @Override
    public List<CustomerId> participants(@Nullable UUID after, int max) {
        return participants.stream()
                .filter(it -> after == null || it.value().compareTo(after) > 0)
                .limit(max)
                .toList();
    }

    @Override
    public boolean isTargetRelease() {
        return isTargetRelease;
    }

    @Override
    public SaleStatus statusOf(SaleId other) {
        return transferTarget;
    }

    @Override
    public boolean hasUndecidedOrders() {
        return hasUndecidedOrders;
    }

    @Override
    public Set<OrderId> cancellableOrders(int max) {
        return cancellable.stream().limit(max).collect(Collectors.toSet());
    }

    @Override
    public OrderCounts orderCounts() {
        return new OrderCounts(openOrders, 0, List.of());
    }

    @Override
    public UnitsLeft unitsLeft() {
        return unitsLeft;
    }

    @Override
    public List<AllocationRequest> lockNextRequests(int max) {
        return openRequests.stream().limit(max).toList();
    }

    @Override
    public void prepare(SaleId release) {
        pool.add("prepared");
    }

    @Override
    public void open(Sale release) {
        pool.add("opens at " + release.opensAt());
    }

    @Override
    public void grow(SaleId release, int moreUnits) {
        pool.add("grown by " + moreUnits);
    }

    @Override
    public boolean shrink(SaleId release, int fewerUnits) {
        return !isPoolClosed
                && sale.plan().quantity() - fewerUnits >= takenFromPool
                && pool.add("shrunk by " + fewerUnits);
    }

    @Override
    public boolean cut(SaleId release, int fewerUnits) {
        return !isPoolClosed && pool.add("cut by " + fewerUnits);
    }

    @Override
    public int takenUnits(SaleId release) {
        return takenFromPool;
    }

    @Override
    public boolean closeAt(SaleId release, Instant end) {
        return !isPoolClosed && pool.add("closes at " + end);
    }

    @Override
    public void close(SaleId release) {
        pool.add("closed");
    }

    @Override
    public boolean isPaused(SaleId release) {
        return isPoolPaused;
    }
}
