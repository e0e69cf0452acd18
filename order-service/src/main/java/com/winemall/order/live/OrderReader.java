package com.winemall.order.live;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Id;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderRepository;
import com.winemall.starter.Worker;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads orders for all feeds of this instance, on one thread and one connection. Many clients that
/// reconnect at once are thus served by a few queries.
final class OrderReader extends Worker {

    private static final Logger log = LoggerFactory.getLogger(OrderReader.class);

    private static final int BATCH_MAX = 200;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    /// The maximum number of orders sent to a client when it connects.
    static final int SNAPSHOT_MAX = 50;

    private final OrderRepository orders;
    private final Counter reads;
    private final Clock clock;
    private final FeedRegistry feeds;

    /// Orders that have changed, and customers whose current orders were requested.
    private final BlockingQueue<Id<?>> requests = new LinkedBlockingDeque<>();

    /// Each id is in the queue at most once, however often a customer's clients connect.
    private final Set<Id<?>> queued = ConcurrentHashMap.newKeySet();

    OrderReader(OrderRepository orders, MeterRegistry meters, Clock clock, FeedRegistry feeds) {
        super("live-reader");

        this.orders = orders;
        this.reads =
                Counter.builder("winemall.live.reads")
                        .description("queries for the orders of connected customers")
                        .register(meters);
        this.clock = clock;
        this.feeds = feeds;
    }

    void request(OrderId order) {
        enqueue(order);
    }

    /// Requests the current orders of these customers.
    void requestAll(Collection<CustomerId> customers) {
        // They are added at once, so that the reader does not begin with the first one alone.
        requests.addAll(customers.stream().filter(queued::add).toList());
    }

    private void enqueue(Id<?> id) {
        if (queued.add(id)) {
            requests.add(id);
        }
    }

    @Override
    protected void work() {
        while (isRunning()) {
            var first = take(requests);
            if (first != null) {
                Set<Id<?>> batch = new LinkedHashSet<>();
                batch.add(first);
                requests.drainTo(batch, BATCH_MAX - 1);
                batch.forEach(queued::remove);
                read(batch);
            }
        }
    }

    private void read(Set<Id<?>> batch) {
        try {
            readCurrent(only(CustomerId.class, batch));
            readChanged(only(OrderId.class, batch));
        } catch (RuntimeException e) {
            log.atWarn().setCause(e).log("reading orders for live subscribers failed; retrying");
            batch.forEach(this::enqueue);
            LockSupport.parkNanos(RETRY_DELAY.toNanos());
        }
    }

    private static <I extends Id<I>> List<I> only(Class<I> type, Set<Id<?>> ids) {
        return ids.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /// Reads the snapshot for a new connection: the active orders, and those that changed recently.
    private void readCurrent(List<CustomerId> customers) {
        if (customers.isEmpty()) {
            return;
        }
        reads.increment();
        orders.currentStatuses(customers, clock.instant().minus(FeedRegistry.RECENT), SNAPSHOT_MAX)
                .forEach(order -> feeds.send(update(order)));
    }

    private void readChanged(List<OrderId> changed) {
        if (!changed.isEmpty()) {
            reads.increment();
            orders.findAll(Set.copyOf(changed)).forEach(feeds::changed);
        }
    }

    private static CustomerUpdate update(OrderRepository.CurrentStatus order) {
        var reason = order.reason();
        return new CustomerUpdate(
                order.customerId(),
                order.version(),
                new Frame(
                        Frame.Kind.ORDER,
                        order.id().value(),
                        order.status().name(),
                        reason == null ? null : reason.name(),
                        order.position(),
                        order.updatedAt()));
    }
}
