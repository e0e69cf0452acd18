package com.winemall.order.shop;

import com.winemall.audit.order.NoticedDataLoss;
import com.winemall.starter.LoadedAtStart;
import com.winemall.starter.database.dataloss.DataLossService;
import com.winemall.starter.database.dataloss.HeartbeatTopicClient;
import com.winemall.starter.database.dataloss.HeartbeatTopicClient.DataLossState;
import com.winemall.starter.web.BackpressureException;
import com.winemall.starter.web.ProblemException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/// Stops new orders, entries and payments while a database that they rely on has an open data loss
/// (ADR 68). The state is kept in memory, so that checking it costs an order no query.
@Component
public class DataLossGate extends LoadedAtStart {

    private static final Logger log = LoggerFactory.getLogger(DataLossGate.class);
    static final String ORDERS = "order-service";
    private static final String PRODUCTS = "product-service";
    private static final String SAGAS = "order-orchestrator";
    private static final String COUPONS = "coupon-service";

    private final DataLossService dataLossService;
    private final HeartbeatTopicClient heartbeats;
    private final Map<String, DataLossState> statesByService = new ConcurrentHashMap<>();
    private volatile boolean isFailing;
    private volatile boolean hasReadOtherServices;

    DataLossGate(DataLossService dataLossService, HeartbeatTopicClient heartbeats) {
        this.dataLossService = dataLossService;
        this.heartbeats = heartbeats;
    }

    /// Returns whether the database of orders, of stock or of sagas has an open data loss.
    public boolean isSellingStopped() {
        return dataLossService.open().isPresent() || hasOpenLoss(PRODUCTS) || hasOpenLoss(SAGAS);
    }

    /// @throws ProblemException `SELLING_STOPPED`
    public void requireNoDataLoss() {
        if (isSellingStopped()) {
            throw BackpressureException.sellingStopped(
                    "The shop takes no orders, entries or payments until its staff have checked its records; try again later");
        }
    }

    /// @throws ProblemException `SELLING_STOPPED` while the database of coupons has an open data
    ///   loss
    public void requireNoCouponDataLoss() {
        if (hasOpenLoss(COUPONS)) {
            throw BackpressureException.sellingStopped(
                    "Coupons cannot be used until the shop's staff have checked its records; order without the coupon, or try again later");
        }
    }

    private boolean hasOpenLoss(String service) {
        var state = statesByService.get(service);
        return state != null && state.isOpen();
    }

    /// Returns whether [#lastDataLosses] may lack one.
    boolean mayHaveUnnoticedLoss() {
        return !hasReadOtherServices || dataLossService.mayHaveUnnoticedLoss();
    }

    /// Returns the last data loss of each database that orders rely on, even if it is resolved.
    /// That of this service is read from its database.
    Set<NoticedDataLoss> lastDataLosses() {
        Set<NoticedDataLoss> last = new HashSet<>();
        dataLossService
                .readLastNoticedAt()
                .ifPresent(at -> last.add(new NoticedDataLoss(ORDERS, at)));
        statesByService.forEach((service, state) -> {
            if (state.lastNoticedAt() != null) {
                last.add(new NoticedDataLoss(service, state.lastNoticedAt()));
            }
        });
        return last;
    }

    /// A service that has published nothing keeps its last state, so that an emptied Kafka does not
    /// open the gate.
    @Scheduled(initialDelay = 1, fixedDelay = 1, timeUnit = TimeUnit.SECONDS)
    void refreshOtherServices() {
        try {
            statesByService.putAll(heartbeats.dataLossesOf(List.of(PRODUCTS, SAGAS, COUPONS)));
            hasReadOtherServices = true;
            isFailing = false;
        } catch (KafkaException e) {
            if (!isFailing) {
                log.atWarn()
                        .setCause(e)
                        .log(
                                "reading the data loss state of other services failed; keeping the last state");
            }
            isFailing = true;
        }
    }

    /// Without this, the first requests of an instance could buy after a data loss, or find
    /// shipping suspended although there was none.
    ///
    /// The service also starts while Kafka is down. Shipping is then suspended until Kafka is back.
    @Override
    protected void load() {
        refreshOtherServices();
    }
}
