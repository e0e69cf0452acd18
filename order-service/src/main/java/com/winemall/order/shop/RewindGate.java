package com.winemall.order.shop;

import com.winemall.starter.rewind.PublishedMarks;
import com.winemall.starter.rewind.Rewinds;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/// Stops new orders, entries and payments while a database that they rely on has an open rewind
/// (ADR 68). The state is kept in memory, so that checking it costs an order no query.
@Component
public class RewindGate {

    private static final Logger log = LoggerFactory.getLogger(RewindGate.class);
    private static final String PRODUCTS = "product-service";
    private static final String SAGAS = "order-orchestrator";
    private static final String COUPONS = "coupon-service";

    private final Rewinds own;
    private final PublishedMarks published;
    private final Map<String, Boolean> others = new ConcurrentHashMap<>();
    private volatile boolean isFailing;

    RewindGate(Rewinds own, PublishedMarks published) {
        this.own = own;
        this.published = published;
    }

    /// Returns whether the database of orders, of stock or of sagas has an open rewind.
    public boolean isSellingStopped() {
        return own.open().isPresent() || isRewound(PRODUCTS) || isRewound(SAGAS);
    }

    /// @throws ProblemException `SELLING_STOPPED`
    public void requireSelling() {
        if (isSellingStopped()) {
            throw new ProblemException(
                    CommonProblem.SELLING_STOPPED,
                    "The shop takes no orders, entries or payments until its staff have checked its records; try again later");
        }
    }

    /// @throws ProblemException `SELLING_STOPPED` while the database of coupons has an open rewind
    public void requireCoupons() {
        if (isRewound(COUPONS)) {
            throw new ProblemException(
                    CommonProblem.SELLING_STOPPED,
                    "Coupons cannot be used until the shop's staff have checked its records; order without the coupon, or try again later");
        }
    }

    private boolean isRewound(String service) {
        return others.getOrDefault(service, false);
    }

    /// A service that has published nothing keeps its last state, so that an emptied Kafka does not
    /// open the gate.
    @Scheduled(fixedDelay = 1, timeUnit = TimeUnit.SECONDS)
    void readOthers() {
        try {
            others.putAll(published.areRewound(List.of(PRODUCTS, SAGAS, COUPONS)));
            isFailing = false;
        } catch (KafkaException e) {
            if (!isFailing) {
                log.atWarn()
                        .setCause(e)
                        .log("rewinds of other services not read; their last state stays in force");
            }
            isFailing = true;
        }
    }
}
