package com.winemall.firstcome;

import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.FirstComeLimits;
import com.winemall.firstcome.pool.PoolOwner;
import com.winemall.firstcome.pool.WaitlistPosition;
import com.winemall.starter.database.jdbc.SqlArrays;
import com.winemall.test.RunningClock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.simple.JdbcClient;

/// A minimal service with a pool. Each admission becomes a row of `ware`.
@SpringBootApplication
@Import(RunningClock.class)
class TestShop {

    public static void main(String[] arguments) {
        SpringApplication.run(TestShop.class, arguments);
    }

    @Bean
    @Primary
    FirstComeLimits shortWaits() {
        return limits(FirstComeLimits.DEFAULT.batchMax());
    }

    static FirstComeLimits limits(int batchMax) {
        return new FirstComeLimits(
                batchMax,
                FirstComeLimits.DEFAULT.timeout(),
                Duration.ofMillis(100),
                Duration.ofSeconds(1));
    }

    @Bean
    Owner owner(JdbcClient jdbc) {
        return new Owner(jdbc);
    }

    static final class Owner implements PoolOwner {

        private final JdbcClient jdbc;
        final Set<UUID> rejectedPeople = ConcurrentHashMap.newKeySet();
        final Set<UUID> unserved = ConcurrentHashMap.newKeySet();
        final Map<UUID, List<UUID>> heads = new ConcurrentHashMap<>();

        Owner(JdbcClient jdbc) {
            this.jdbc = jdbc;
        }

        @Override
        public Map<Admission, String> admitted(List<Admission> lines) {
            Map<Admission, String> rejected = new HashMap<>();
            lines.stream()
                    .filter(admission -> rejectedPeople.contains(admission.person()))
                    .forEach(admission -> rejected.put(admission, "UNWELCOME"));
            var welcome =
                    Admission.byReference(lines).stream()
                            .map(List::getFirst)
                            .filter(admission -> !rejected.containsKey(admission))
                            .toList();
            // Fails if an admission is passed twice.
            jdbc.sql(
                            """
                            insert into ware
                            select * from unnest(:references::uuid[], :pools::uuid[], :people::uuid[])
                            """)
                    .param("references", SqlArrays.texts(welcome, Admission::reference))
                    .param("pools", SqlArrays.texts(welcome, Admission::poolId))
                    .param("people", SqlArrays.texts(welcome, Admission::person))
                    .update();
            return rejected;
        }

        @Override
        public void joined(List<WaitlistPosition> people) {}

        @Override
        public void leftWaitlist(List<Admission> lines) {}

        @Override
        public void unserved(List<Admission> lines) {
            lines.forEach(admission -> unserved.add(admission.person()));
        }

        @Override
        public void waitlistMoved(List<WaitlistPosition> head, Instant at) {
            heads.put(
                    head.getFirst().poolId(), head.stream().map(WaitlistPosition::person).toList());
        }

        @Override
        public void settled(UUID itemId, long withdrawn) {
            jdbc.sql("insert into settled values (:pool, :withdrawn)")
                    .param("pool", itemId)
                    .param("withdrawn", withdrawn)
                    .update();
        }
    }
}
