package com.winemall.coupon.code;

import static com.winemall.starter.database.jdbc.SqlArrays.ints;
import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import jakarta.validation.constraints.Min;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.validation.annotation.Validated;

/// Limits the guessing of coupon codes. Codes that the customer does not have are counted for the
/// customer and for the client's network, over ten minutes. A right code does not reset the count:
/// otherwise one coupon would be enough to guess without a limit.
@Component
public class CodeAttempts implements RetentionPolicyProvider {

    private static final int PER_CUSTOMER_MAX = 10;
    private static final Duration PERIOD = Duration.ofMinutes(10);

    private final JdbcClient jdbc;
    private final CodeAttemptSettings settings;
    private final Clock clock;

    CodeAttempts(JdbcClient jdbc, CodeAttemptSettings settings, Clock clock) {
        this.jdbc = jdbc;
        this.settings = settings;
        this.clock = clock;
    }

    /// @param network a [com.winemall.starter.web.ClientNetwork]
    /// @return how long the customer has to wait; empty if another attempt is allowed
    public Optional<Duration> waitOf(CustomerId customer, String network) {
        var now = clock.instant();
        return jdbc.sql(
                        """
                        select since
                        from code_guess
                        where since > :begin
                          and (guesser = :customer and wrong >= :perCustomerMax
                               or guesser = :network and wrong >= :perNetworkMax)
                        order by since desc
                        limit 1
                        """)
                .param("begin", begin(now))
                .param("customer", customer.toString())
                .param("perCustomerMax", PER_CUSTOMER_MAX)
                .param("network", network)
                .param("perNetworkMax", settings.wrongPerAddressMax())
                .query(OffsetDateTime.class)
                .optional()
                .map(since -> Duration.between(now, since.toInstant().plus(PERIOD)));
    }

    /// How many wrong codes these customers may still try.
    public Map<CustomerId, Integer> left(Collection<CustomerId> customers) {
        Map<CustomerId, Integer> left = new HashMap<>();
        customers.forEach(customer -> left.put(customer, PER_CUSTOMER_MAX));
        if (customers.isEmpty()) {
            return left;
        }
        jdbc.sql(
                        """
                        select guesser, wrong
                        from code_guess
                        where guesser = any(:customers::text[]) and since > :begin
                        """)
                .param("customers", texts(customers, customer -> customer))
                .param("begin", begin(clock.instant()))
                .query(row -> {
                    left.merge(
                            new CustomerId(UUID.fromString(row.getString("guesser"))),
                            -row.getInt("wrong"),
                            Integer::sum);
                });
        return left;
    }

    /// @param failures how many wrong codes each customer tried, or each network
    public void failed(Map<?, Integer> failures) {
        if (failures.isEmpty()) {
            return;
        }
        var now = clock.instant();
        var rows = failures.entrySet();
        // Sorted, so that two transactions cannot deadlock.
        jdbc.sql(
                        """
                        insert into code_guess as guess (guesser, wrong, since)
                        select guesser, wrong, :now
                        from unnest(:guessers::text[], :wrong::integer[]) as failed (guesser, wrong)
                        order by guesser collate "C"
                        on conflict (guesser) do update
                        set wrong = excluded.wrong
                                    + case when guess.since > :begin then guess.wrong else 0 end,
                            since = case when guess.since > :begin then guess.since else :now end
                        """)
                .param("now", utc(now))
                .param("begin", begin(now))
                .param("guessers", texts(rows, Map.Entry::getKey))
                .param("wrong", ints(rows, Map.Entry::getValue))
                .update();
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(RetentionPolicy.forTable("code_guess", "since <= :before", PERIOD));
    }

    private static @Nullable OffsetDateTime begin(Instant now) {
        return utc(now.minus(PERIOD));
    }

    /// @param wrongPerAddressMax within ten minutes; many customers may share an address
    @Validated
    @ConfigurationProperties("winemall.codes")
    record CodeAttemptSettings(@DefaultValue("100") @Min(1) int wrongPerAddressMax) {}
}
