package com.winemall.simulators.supplier;

import com.winemall.simulators.supplier.ProductionOrder.Delivery;
import com.winemall.simulators.web.CallbackClient;
import com.winemall.simulators.web.SignedCallbackClient;
import com.winemall.simulators.web.Sleeper;
import jakarta.annotation.PreDestroy;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/// Produces each order and delivers it until the customer has accepted everything, also after a
/// restart. An order ends with a rejected delivery; the next restart tries it again.
@Component
class ProductionJob {

    /// A change of the production time takes effect within this time.
    private static final Duration STEP = Duration.ofMillis(50);

    private final ProductionOrderRepository orders;
    private final SignedCallbackClient customer;
    private final Sleeper sleeper;
    private final AtomicReference<ProductionSettings> settings =
            new AtomicReference<>(ProductionSettings.DEFAULT);
    private final Set<UUID> started = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    ProductionJob(
            ProductionOrderRepository orders,
            Customer mall,
            JsonMapper json,
            Clock clock,
            Sleeper sleeper) {
        var callback = new CallbackClient(mall.deliveriesTo(), Long.MAX_VALUE);
        this.orders = orders;
        this.customer = new SignedCallbackClient(callback, mall.deliveriesSecret(), json, clock);
        this.sleeper = sleeper;
    }

    /// @param deliveriesTo where deliveries are reported
    /// @param deliveriesSecret the webhook signing secret: `whsec_` and a Base64 key
    @ConfigurationProperties
    record Customer(URI deliveriesTo, String deliveriesSecret) {}

    ProductionSettings settings() {
        return settings.get();
    }

    /// Applies to orders in production, too.
    ProductionSettings change(UnaryOperator<ProductionSettings> change) {
        return settings.updateAndGet(change);
    }

    /// Does nothing for an order that is in production or delivered.
    void start(ProductionOrder order) {
        if (order.status() == ProductionOrder.Status.ACCEPTED && started.add(order.id())) {
            threads.execute(() -> produce(order));
        }
    }

    @EventListener(ApplicationReadyEvent.class)
    void resume() {
        orders.newestFirst().forEach(this::start);
    }

    @PreDestroy
    void stop() {
        threads.shutdownNow();
    }

    private void produce(ProductionOrder accepted) {
        var order = accepted;
        while (order.status() == ProductionOrder.Status.ACCEPTED && isProduced()) {
            var current = settings.get();
            var delivery = order.next(current.parts());
            if (!deliver(delivery)) {
                return;
            }
            order = order.with(delivery);
            orders.save(order);
            if (current.twice()) {
                deliver(delivery);
            }
        }
    }

    /// Returns when the delivery was accepted or rejected.
    ///
    /// @return whether it was accepted
    private boolean deliver(Delivery delivery) {
        return customer.post("delivery-" + delivery.deliveryId(), delivery);
    }

    /// Returns false if the simulator stops before the production time is over.
    private boolean isProduced() {
        var time = Duration.ZERO;
        while (time.compareTo(settings.get().time()) < 0
                && !Thread.currentThread().isInterrupted()) {
            sleeper.await(STEP);
            time = time.plus(STEP);
        }
        return !Thread.currentThread().isInterrupted();
    }
}
