package com.winemall.order.live;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.fulfilment.checkout.CheckoutAssembler;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.orders.web.OrderViewAssembler;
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
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads orders and their checkouts for all feeds of this instance, on one thread and one
/// connection. Many clients that win or reconnect at once are thus served by a few queries.
final class OrderReader extends Worker {

    private static final Logger log = LoggerFactory.getLogger(OrderReader.class);

    private static final int BATCH_MAX = 200;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    /// The maximum number of orders sent to a client when it connects.
    static final int SNAPSHOT_MAX = 50;

    private final OrderRepository orders;
    private final CheckoutAssembler checkouts;
    private final OrderViewAssembler views;
    private final EntrantLookup entrants;
    private final Counter reads;
    private final Clock clock;
    private final FeedRegistry feeds;

    private final BlockingQueue<Request> requests = new LinkedBlockingDeque<>();

    /// Each request is in the queue at most once, however often a customer's clients connect.
    private final Set<Request> queued = ConcurrentHashMap.newKeySet();

    OrderReader(
            OrderRepository orders,
            CheckoutAssembler checkouts,
            OrderViewAssembler views,
            EntrantLookup entrants,
            MeterRegistry meters,
            Clock clock,
            FeedRegistry feeds) {
        super("live-reader");

        this.orders = orders;
        this.checkouts = checkouts;
        this.views = views;
        this.entrants = entrants;
        this.reads =
                Counter.builder("winemall.live.reads")
                        .description("batched reads of the state of connected customers")
                        .register(meters);
        this.clock = clock;
        this.feeds = feeds;
    }

    void request(OrderId order) {
        enqueue(List.of(new Changed(order)));
    }

    /// Requests the current orders of these customers.
    void requestAll(Collection<CustomerId> customers) {
        enqueue(customers.stream().map(Subscribed::new).toList());
    }

    /// Requests that these orders are sent with what has to be read for them.
    void requestCompletion(List<Order> incomplete) {
        enqueue(incomplete.stream().map(Incomplete::new).toList());
    }

    static boolean hasCheckout(Order order) {
        return order.status() == OrderStatus.NOTPAYED && order.offlinePayment() == null;
    }

    /// They are added at once, so that the reader does not begin with the first one alone.
    private void enqueue(Collection<? extends Request> added) {
        requests.addAll(added.stream().filter(queued::add).toList());
    }

    @Override
    protected void work() {
        while (isRunning()) {
            var first = take(requests);
            if (first != null) {
                Set<Request> batch = new LinkedHashSet<>();
                batch.add(first);
                requests.drainTo(batch, BATCH_MAX - 1);
                batch.forEach(queued::remove);
                read(batch);
            }
        }
    }

    private void read(Set<Request> batch) {
        try {
            complete(only(Incomplete.class, batch).map(Incomplete::order).toList());
            readCurrent(only(Subscribed.class, batch).map(Subscribed::customer).toList());
            readChanged(only(Changed.class, batch).map(Changed::id).toList());
        } catch (RuntimeException e) {
            log.atWarn().setCause(e).log("reading orders for live subscribers failed; retrying");
            enqueue(batch);
            LockSupport.parkNanos(RETRY_DELAY.toNanos());
        }
    }

    private static <R extends Request> Stream<R> only(Class<R> type, Set<Request> batch) {
        return batch.stream().filter(type::isInstance).map(type::cast);
    }

    private void complete(List<Order> incomplete) {
        var payable = incomplete.stream().filter(OrderReader::hasCheckout).toList();
        var assembled = checkouts.assemble(payable, feeds::groupsOf, feeds::nameOf).iterator();
        var shown = views.toPush(incomplete).iterator();
        for (var order : incomplete) {
            feeds.send(
                    CustomerUpdate.of(
                            order, shown.next(), hasCheckout(order) ? assembled.next() : null));
        }
    }

    /// Reads the snapshot for a new connection: the active orders, those that changed recently, and
    /// the releases that the customer has entered. A customer without any gets no frame.
    private void readCurrent(List<CustomerId> customers) {
        if (customers.isEmpty()) {
            return;
        }
        reads.increment();
        orders.currentStatuses(customers, clock.instant().minus(FeedRegistry.RECENT), SNAPSHOT_MAX)
                .forEach(order -> feeds.send(update(order)));
        entrants.findAmong(customers)
                .forEach(it -> feeds.send(CustomerUpdate.entered(it, clock.instant())));
    }

    private void readChanged(List<OrderId> changed) {
        if (!changed.isEmpty()) {
            reads.increment();
            feeds.changed(orders.findAll(Set.copyOf(changed)));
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
                        order.updatedAt(),
                        order.saleId(),
                        null,
                        null));
    }

    private sealed interface Request {}

    /// An order whose checkout or box is to be read.
    private record Incomplete(Order order) implements Request {}

    /// A customer whose current orders are to be read.
    private record Subscribed(CustomerId customer) implements Request {}

    /// An order that another instance has changed.
    private record Changed(OrderId id) implements Request {}
}
