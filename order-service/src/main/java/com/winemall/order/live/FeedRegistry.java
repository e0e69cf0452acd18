package com.winemall.order.live;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.fulfilment.checkout.CheckoutAssembler;
import com.winemall.order.orders.OrderChangeListener;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.orders.web.OrderViewAssembler;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;

/// The feeds of the gateways that are connected to this instance. A change of a customer who is not
/// connected costs no query.
///
/// A customer is subscribed before the orders are read, and versions tell the gateway which state
/// is newer, so no change is lost in between.
@Component
class FeedRegistry implements OrderChangeListener, SmartLifecycle {

    /// When a client connects, it is also sent the changes of this recent period.
    static final Duration RECENT = Duration.ofMinutes(5);

    private final Set<Feed> feeds = new CopyOnWriteArraySet<>();
    private final OrderViewAssembler views;
    private final Clock clock;
    private final OrderReader reader;

    FeedRegistry(
            OrderRepository orders,
            CheckoutAssembler checkouts,
            OrderViewAssembler views,
            EntrantLookup entrants,
            MeterRegistry meters,
            Clock clock) {
        this.views = views;
        this.clock = clock;
        this.reader = new OrderReader(orders, checkouts, views, entrants, meters, clock, this);
        Gauge.builder(
                        "winemall.live.subscribers",
                        () -> feeds.stream().mapToInt(Feed::subscriberCount).sum())
                .description("customers whose changes are sent to a gateway")
                .register(meters);
    }

    void add(Feed feed) {
        feeds.add(feed);
        feed.start();
        if (!isRunning()) {
            feed.close();
        }
    }

    void remove(Feed feed) {
        feeds.remove(feed);
        feed.close();
    }

    /// @param customers the newly subscribed customers
    void sendCurrentState(List<CustomerId> customers) {
        reader.requestAll(customers);
    }

    void send(CustomerUpdate update) {
        feedsOf(update.customerId()).forEach(feed -> feed.offer(update));
    }

    private List<Feed> feedsOf(CustomerId customer) {
        var now = clock.instant();
        return feeds.stream().filter(feed -> feed.has(customer, now)).toList();
    }

    /// Returns the groups in the customer's newest token, or none if the customer has left.
    Set<CustomerGroupId> groupsOf(CustomerId customer) {
        return newestSubscription(customer).map(Feed.Subscription::groups).orElse(Set.of());
    }

    /// Returns the name in the customer's newest token, or an empty one if the customer has left.
    String nameOf(CustomerId customer) {
        return newestSubscription(customer).map(Feed.Subscription::name).orElse("");
    }

    private Optional<Feed.Subscription> newestSubscription(CustomerId customer) {
        return feeds.stream()
                .flatMap(feed -> feed.subscriptionOf(customer).stream())
                .reduce(Feed.Subscription::newer);
    }

    /// An order that awaits payment is sent with its checkout, and the actions of an order in a box
    /// depend on the others. The reader sends both on its own thread, so that the committing thread
    /// never waits for a query.
    @Override
    public void changed(List<Order> orders) {
        List<Order> complete = new ArrayList<>();
        List<Order> incomplete = new ArrayList<>();
        for (var order : orders) {
            if (!feedsOf(order.customerId()).isEmpty()) {
                boolean needsQuery =
                        OrderReader.hasCheckout(order) || order.handover().boxId() != null;
                (needsQuery ? incomplete : complete).add(order);
            }
        }
        if (!complete.isEmpty()) {
            var shown = views.toPush(complete);
            for (int i = 0; i < complete.size(); i++) {
                send(CustomerUpdate.of(complete.get(i), shown.get(i), null));
            }
        }
        reader.requestCompletion(incomplete);
    }

    @Override
    public void changedOnOtherInstance(OrderId id, CustomerId customer, long version) {
        if (!feedsOf(customer).isEmpty()) {
            reader.request(id);
        }
    }

    /// Closes the feeds. Each gateway then reconnects, gets the current orders, and notifies its
    /// clients to refetch their waitlist positions and coupons, which this class cannot read.
    @Override
    public void resync() {
        feeds.forEach(Feed::close);
    }

    @Override
    public void start() {
        reader.start();
    }

    /// Closes the feeds, so that the gateways connect to another instance before this one stops
    /// taking requests.
    @Override
    public void stop() {
        reader.stop();
        feeds.forEach(Feed::close);
    }

    @Override
    public boolean isRunning() {
        return reader.isRunning();
    }
}
