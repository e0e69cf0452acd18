package com.winemall.coupon.code;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import com.winemall.starter.security.FixedWindowCounter;
import jakarta.validation.constraints.Min;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.validation.annotation.Validated;

/// Limits the guessing of coupon codes. Codes that the customer does not have are counted for the
/// customer and for the client's network, over ten minutes. A right code does not reset the count:
/// otherwise one coupon would be enough to guess without a limit.
@Component
public class CodeAttemptLimiter implements RetentionPolicyProvider {

    private static final int PER_CUSTOMER_MAX = 10;

    private final FixedWindowCounter wrongCodes;
    private final CodeAttemptSettings settings;

    CodeAttemptLimiter(JdbcClient jdbc, CodeAttemptSettings settings, Clock clock) {
        var table = new FixedWindowCounter.Table("code_guess", "guesser", "text", "wrong");
        this.wrongCodes = new FixedWindowCounter(jdbc, clock, table, Duration.ofMinutes(10));
        this.settings = settings;
    }

    /// @param network a [com.winemall.starter.web.ClientNetwork]
    /// @return how long the customer has to wait; empty if another attempt is allowed
    public Optional<Duration> waitOf(CustomerId customer, String network) {
        return wrongCodes.counts(List.of(customer.toString(), network)).entrySet().stream()
                .filter(it ->
                        it.getValue().attempts()
                                >= (it.getKey().equals(network)
                                        ? settings.wrongPerAddressMax()
                                        : PER_CUSTOMER_MAX))
                .map(it -> it.getValue().remaining())
                .max(Comparator.naturalOrder());
    }

    /// How many wrong codes these customers may still try.
    public Map<CustomerId, Integer> left(Collection<CustomerId> customers) {
        var counts = wrongCodes.counts(customers.stream().map(CustomerId::toString).toList());
        Map<CustomerId, Integer> left = new HashMap<>();
        for (var customer : customers) {
            var count = counts.get(customer.toString());
            left.put(customer, PER_CUSTOMER_MAX - (count == null ? 0 : count.attempts()));
        }
        return left;
    }

    /// @param failures how many wrong codes each customer tried, or each network
    public void failed(Map<?, Integer> failures) {
        Map<String, Integer> byKey = new HashMap<>();
        failures.forEach((guesser, wrong) -> byKey.put(guesser.toString(), wrong));
        wrongCodes.add(byKey);
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(wrongCodes.retentionPolicy());
    }

    /// @param wrongPerAddressMax the maximum number of invalid codes per IP address within ten
    ///   minutes; many customers may share an address
    @Validated
    @ConfigurationProperties("winemall.codes")
    record CodeAttemptSettings(@DefaultValue("100") @Min(1) int wrongPerAddressMax) {}
}
