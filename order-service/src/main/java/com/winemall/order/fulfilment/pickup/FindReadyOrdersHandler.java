package com.winemall.order.fulfilment.pickup;

import com.winemall.contracts.CustomerId;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.queries.OrderListRepository;
import io.github.resilience4j.ratelimiter.RateLimiter;
import io.github.resilience4j.ratelimiter.RateLimiterConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.stereotype.Component;

/// Finds orders by the code that a customer shows in the store. Each member of staff can look up
/// only a limited number of codes on each instance. Otherwise they could try all codes, and find
/// that of an order whose customer has not come.
@Component
class FindReadyOrdersHandler {

    static final Duration PERIOD = Duration.ofMinutes(10);
    static final int CODES_MAX = 60;

    private static final RateLimiterConfig LIMIT =
            RateLimiterConfig.custom()
                    .limitForPeriod(CODES_MAX)
                    .limitRefreshPeriod(PERIOD)
                    .timeoutDuration(Duration.ZERO)
                    .build();

    private final OrderListRepository orders;
    private final Map<CustomerId, RateLimiter> limits = new ConcurrentHashMap<>();

    FindReadyOrdersHandler(OrderListRepository orders) {
        this.orders = orders;
    }

    /// @return empty if this member of staff has looked up too many codes
    Optional<List<Order>> handle(String code, CustomerId staffId) {
        var limit = limits.computeIfAbsent(staffId, _ -> RateLimiter.of("pickup-codes", LIMIT));
        return limit.acquirePermission()
                ? Optional.of(orders.findByPickupCode(code))
                : Optional.empty();
    }
}
