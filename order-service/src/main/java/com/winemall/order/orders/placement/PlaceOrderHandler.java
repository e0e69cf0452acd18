package com.winemall.order.orders.placement;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.PlaceOrder;
import com.winemall.order.orders.PlaceOrder.Outcome;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.orders.limits.NetworkLimitPolicy;
import com.winemall.order.orders.limits.OrderLimitPolicy;
import com.winemall.order.shop.Holiday;
import com.winemall.order.shop.HolidayCache;
import com.winemall.starter.database.commit.CommitOwner;
import com.winemall.starter.database.commit.GroupCommit;
import com.winemall.starter.database.commit.Linger;
import com.winemall.starter.web.idempotency.IdempotencyKey;
import com.winemall.starter.web.idempotency.IdempotencyKeyRepository;
import com.winemall.starter.web.idempotency.StoredResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Places orders. Each order and its `OrderPlaced` event are stored atomically (transactional
/// outbox), and an idempotency key makes a request safe to retry.
///
/// Thread-safe. Concurrent requests share one transaction (group commit), and a bounded queue
/// provides backpressure.
@Component
public class PlaceOrderHandler implements CommitOwner {

    private static final int BATCH_MAX = 200;

    /// How long a batch lingers for more orders. The orders of a batch stay together in every later
    /// step, so the pause saves the fixed cost of a dozen commits, and not only of this one.
    private static final Linger LINGER =
            new Linger(Duration.ofMillis(20), Duration.ofMillis(400), 25);

    private static final int QUEUE_MAX = 5_000;

    private final OrderChangeService orderChanges;
    private final IdempotencyKeyRepository idempotencyKeyRepository;

    private final OrderLimitPolicy limits;
    private final GroupCommit<PlaceOrder, Outcome> commits;
    private final Set<IdempotencyKey> keysInFlight = ConcurrentHashMap.newKeySet();
    private final HolidayCache holidays;
    private final NetworkLimitPolicy networkLimits;
    private final BlockedMailboxLookup blocks;

    PlaceOrderHandler(
            OrderChangeService orderChanges,
            IdempotencyKeyRepository idempotencyKeyRepository,
            OrderLimitPolicy limits,
            TransactionOperations transaction,
            HolidayCache holidays,
            NetworkLimitPolicy networkLimits,
            BlockedMailboxLookup blocks) {
        this.holidays = holidays;
        this.orderChanges = orderChanges;
        this.idempotencyKeyRepository = idempotencyKeyRepository;

        this.limits = limits;
        this.commits =
                new GroupCommit<>(
                        "place-orders", transaction, this::placeAll, BATCH_MAX, LINGER, QUEUE_MAX);
        this.networkLimits = networkLimits;
        this.blocks = blocks;
    }

    /// Places an order, blocking until its batch commits. A retry with the same idempotency key
    /// gets the stored response, or is reported as in progress.
    ///
    /// @throws GroupCommit.OverloadedException if too many orders are waiting to be placed
    public Outcome handle(PlaceOrder command) {
        var response = command.response();
        var holiday = holidays.inForce().orElse(null);
        if (holiday != null) {
            return handleDuringHoliday(response, holiday);
        }
        if (response == null) {
            return commits.commit(command);
        }
        if (!keysInFlight.add(response.key())) {
            return new Outcome.InProgress();
        }
        try {
            return commits.commit(command);
        } finally {
            keysInFlight.remove(response.key());
        }
    }

    /// Rejects a new order during a holiday. A retry of an earlier order still gets its stored
    /// response.
    private Outcome handleDuringHoliday(@Nullable StoredResponse response, Holiday holiday) {
        return Optional.ofNullable(response)
                .flatMap(it -> idempotencyKeyRepository.find(it.key()))
                .<Outcome>map(Outcome.Replayed::new)
                .orElse(new Outcome.OnHoliday(holiday));
    }

    private List<Outcome> placeAll(List<PlaceOrder> commands) {
        holdForBlockedMailboxes(commands);
        var newKeys =
                idempotencyKeyRepository.addNew(
                        commands.stream()
                                .map(PlaceOrder::response)
                                .filter(Objects::nonNull)
                                .toList());
        var rejections =
                checkLimits(commands.stream().filter(it -> isFirstAttempt(it, newKeys)).toList());
        List<Outcome> outcomes = new ArrayList<>(commands.size());
        List<Order> placed = new ArrayList<>(commands.size());
        List<IdempotencyKey> unused = new ArrayList<>();
        for (var command : commands) {
            var response = command.response();
            var rejection = rejections.get(command.order().id());
            if (rejection != null) {
                outcomes.add(rejection);
                if (response != null) {
                    unused.add(response.key());
                }
            } else if (isFirstAttempt(command, newKeys)) {
                placed.add(command.order());
                outcomes.add(new Outcome.Placed(command.order()));
            } else {
                outcomes.add(new Outcome.Replayed(findStored(Objects.requireNonNull(response))));
            }
        }
        idempotencyKeyRepository.remove(unused);
        orderChanges.insertWithOutboxEvents(placed);
        return outcomes;
    }

    private void holdForBlockedMailboxes(List<PlaceOrder> commands) {
        var blocked =
                blocks.blockedAmong(
                        commands.stream()
                                .map(PlaceOrder::mailboxHash)
                                .filter(Objects::nonNull)
                                .toList());
        commands.stream()
                .filter(it -> it.mailboxHash() != null && blocked.contains(it.mailboxHash()))
                .map(PlaceOrder::order)
                .forEach(Order::holdForBlockedMailboxFromStart);
    }

    private Map<OrderId, Outcome> checkLimits(List<PlaceOrder> commands) {
        var rejections =
                new HashMap<OrderId, Outcome>(
                        limits.check(
                                commands, order -> order.terms().origin() == OrderOrigin.STAFF));
        rejections.putAll(
                networkLimits.admit(
                        commands.stream()
                                .filter(it -> !rejections.containsKey(it.order().id()))
                                .toList()));
        return rejections;
    }

    /// Returns the limit that would reject a customer's order now. It changes nothing.
    Optional<Outcome.Rejection> preview(PlaceOrder command) {
        return limits.preview(command).or(() -> networkLimits.preview(command));
    }

    private static boolean isFirstAttempt(PlaceOrder command, Set<IdempotencyKey> newKeys) {
        var response = command.response();
        return response == null || newKeys.contains(response.key());
    }

    /// Places a staff-granted order in the caller's transaction. It may exceed the customer's limit
    /// of unpaid bottles, but is rejected while the customer's ordering is paused.
    public Outcome placeGranted(Order order) {
        var rejection = limits.check(List.of(PlaceOrder.granted(order)), _ -> true).get(order.id());
        if (rejection != null) {
            return rejection;
        }
        orderChanges.insertWithOutboxEvents(List.of(order));
        return new Outcome.Placed(order);
    }

    /// Returns, for each order, the most units that it could have within its customer's limit of
    /// unpaid orders. Other orders of these customers wait until the transaction ends.
    public Map<OrderId, Integer> unitsAllowed(Collection<Order> orders) {
        var rejections =
                limits.check(orders.stream().map(PlaceOrder::granted).toList(), _ -> false);
        return orders.stream()
                .collect(
                        Collectors.toMap(
                                Order::id,
                                order ->
                                        switch (rejections.get(order.id())) {
                                            case null -> order.bill().units();
                                            case Outcome.TooManyUnpaid rejection ->
                                                    limits.unitsWithin(rejection, order).count();
                                            default -> 0;
                                        }));
    }

    private StoredResponse findStored(StoredResponse response) {
        return idempotencyKeyRepository
                .find(response.key())
                .orElseThrow(() ->
                        new IllegalStateException("no stored response for " + response.key()));
    }

    @Override
    public GroupCommit<?, ?> commits() {
        return commits;
    }
}
