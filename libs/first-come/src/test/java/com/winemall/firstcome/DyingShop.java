package com.winemall.firstcome;

import static com.winemall.firstcome.TestPools.decide;

import com.winemall.firstcome.admission.AdmissionService;
import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.AdmissionResult;
import com.winemall.firstcome.pool.FirstComeLimits;
import com.winemall.firstcome.pool.PoolOwner;
import com.winemall.firstcome.pool.WaitlistPosition;
import com.winemall.starter.database.commit.AfterCommit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The test's shop in another process. It writes confirmed admissions to a file and halts during a
/// traffic spike.
@EnableAutoConfiguration
class DyingShop {

    static final int EXIT_CODE = 99;
    private static final int CUSTOMERS = 250;
    private static final int ADMITTED_BEFORE = 60;

    private static final AtomicInteger admitted = new AtomicInteger();

    /// When it halts.
    enum When {
        /// Redis has admitted people, and nothing is committed.
        BEFORE_COMMIT,
        /// The commit is not acknowledged in Redis.
        AFTER_COMMIT,
        /// Responses are being sent.
        WHILE_RESPONDING
    }

    public static void main(String[] arguments) {
        var context = SpringApplication.run(DyingShop.class, arguments);
        var environment = context.getEnvironment();
        var pool = UUID.fromString(environment.getRequiredProperty("dying.pool"));
        var confirmedFile = Path.of(environment.getRequiredProperty("dying.confirmed"));
        var when = when(environment);
        var service = context.getBean(AdmissionService.class);
        write(confirmedFile, "");
        Function<UUID, AdmissionResult> entering =
                person -> {
                    var result = decide(service, pool, TestPools.arrival(person));
                    if (result instanceof AdmissionResult.Admitted) {
                        write(confirmedFile, person + "\n");
                        if (when == When.WHILE_RESPONDING && admitted.get() >= ADMITTED_BEFORE) {
                            Runtime.getRuntime().halt(EXIT_CODE);
                        }
                    }
                    return result;
                };
        // A slow first request, alone: under load, its entries would be taken over.
        TestPools.concurrently(TestPools.people(1), entering);
        TestPools.concurrently(TestPools.people(CUSTOMERS), entering);
    }

    /// The batches are small, so that the process halts between two commits.
    @Bean
    @Primary
    FirstComeLimits smallBatches() {
        return TestShop.limits(20);
    }

    @Bean
    PoolOwner owner(JdbcClient jdbc, Environment environment) {
        return new DyingOwner(new TestShop.Owner(jdbc), when(environment));
    }

    private static When when(Environment environment) {
        return When.valueOf(environment.getRequiredProperty("dying.when"));
    }

    private static synchronized void write(Path file, String text) {
        try {
            Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private record DyingOwner(PoolOwner shop, When when) implements PoolOwner {

        @Override
        public Map<Admission, String> admitted(List<Admission> lines) {
            var rejected = shop.admitted(lines);
            if (admitted.addAndGet(lines.size()) >= ADMITTED_BEFORE) {
                switch (when) {
                    case BEFORE_COMMIT -> Runtime.getRuntime().halt(EXIT_CODE);
                    case AFTER_COMMIT ->
                            AfterCommit.run(() -> Runtime.getRuntime().halt(EXIT_CODE));
                    case WHILE_RESPONDING -> {}
                }
            }
            return rejected;
        }

        @Override
        public void joined(List<WaitlistPosition> people) {
            shop.joined(people);
        }

        @Override
        public void leftWaitlist(List<Admission> lines) {
            shop.leftWaitlist(lines);
        }

        @Override
        public void unserved(List<Admission> lines) {
            shop.unserved(lines);
        }

        @Override
        public void waitlistMoved(List<WaitlistPosition> head, Instant at) {
            shop.waitlistMoved(head, at);
        }

        @Override
        public void settled(UUID poolId, long withdrawn) {
            shop.settled(poolId, withdrawn);
        }
    }
}
