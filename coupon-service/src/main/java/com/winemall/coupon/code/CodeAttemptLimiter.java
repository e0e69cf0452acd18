package com.winemall.coupon.code;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import com.winemall.starter.security.FixedWindowCounter;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.RetryLaterException;
import jakarta.validation.constraints.Min;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.validation.annotation.Validated;

/// Limits the guessing of coupons and discount codes. Invalid codes are counted for the customer
/// and for the client's network, over ten minutes. A valid code does not reset the count: otherwise
/// one coupon would be enough to guess without a limit.
@Component
public class CodeAttemptLimiter implements RetentionPolicyProvider {

    private static final int PER_CUSTOMER_MAX = 10;

    private final FixedWindowCounter failedAttempts;
    private final CodeAttemptSettings settings;

    CodeAttemptLimiter(JdbcClient jdbc, CodeAttemptSettings settings, Clock clock) {
        var table = new FixedWindowCounter.Table("code_guess", "guesser", "text", "failures");
        this.failedAttempts = new FixedWindowCounter(jdbc, clock, table, Duration.ofMinutes(10));
        this.settings = settings;
    }

    /// Looks up a code for a request, and counts a miss as an invalid code. The lookup must not
    /// lock codes: the saga locks them before the counters.
    ///
    /// @param customer null for a visitor
    /// @param network a [com.winemall.starter.web.ClientNetwork]
    /// @throws RetryLaterException if no attempt is left
    @Transactional
    public <T> Optional<T> attempt(
            @Nullable CustomerId customer, String network, Supplier<Optional<T>> lookup) {
        // Adding 0 locks the counters, so that concurrent guesses cannot exceed the limit.
        failedAttempts.add(attempts(customer, network, 0));
        requireAttemptLeft(customer, network);
        var found = lookup.get();
        if (found.isEmpty()) {
            failedAttempts.add(attempts(customer, network, 1));
        }
        return found;
    }

    /// @throws RetryLaterException if the customer or the network has no attempt left
    public void requireAttemptLeft(@Nullable CustomerId customer, String network) {
        failedAttempts.counts(attempts(customer, network, 0).keySet()).entrySet().stream()
                .filter(it ->
                        it.getValue().attempts()
                                >= (it.getKey().equals(network)
                                        ? settings.invalidPerAddressMax()
                                        : PER_CUSTOMER_MAX))
                .map(it -> it.getValue().remaining())
                .max(Comparator.naturalOrder())
                .ifPresent(wait -> {
                    throw new RetryLaterException(CommonProblem.TOO_MANY_REQUESTS, wait);
                });
    }

    private static Map<String, Integer> attempts(
            @Nullable CustomerId customer, String network, int count) {
        return customer == null
                ? Map.of(network, count)
                : Map.of(network, count, customer.toString(), count);
    }

    /// How many invalid codes these customers may still try.
    public Map<CustomerId, Integer> remainingAttempts(Collection<CustomerId> customers) {
        var counts = failedAttempts.counts(customers.stream().map(CustomerId::toString).toList());
        Map<CustomerId, Integer> remaining = new HashMap<>();
        for (var customer : customers) {
            var count = counts.get(customer.toString());
            remaining.put(customer, PER_CUSTOMER_MAX - (count == null ? 0 : count.attempts()));
        }
        return remaining;
    }

    /// @param failures how many invalid codes each customer tried, or each network
    public void recordFailures(Map<?, Integer> failures) {
        Map<String, Integer> byKey = new HashMap<>();
        failures.forEach((guesser, count) -> byKey.put(guesser.toString(), count));
        failedAttempts.add(byKey);
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(failedAttempts.retentionPolicy());
    }

    /// @param invalidPerAddressMax the maximum number of invalid codes per IP address within ten
    ///   minutes; many customers may share an address
    @Validated
    @ConfigurationProperties("winemall.codes")
    record CodeAttemptSettings(@DefaultValue("100") @Min(1) int invalidPerAddressMax) {}
}
