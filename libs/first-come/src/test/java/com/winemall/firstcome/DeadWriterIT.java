package com.winemall.firstcome;

import static com.winemall.firstcome.TestPools.TIMEOUT;
import static com.winemall.firstcome.TestPools.arrival;
import static com.winemall.firstcome.TestPools.decide;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.firstcome.admission.AdmissionService;
import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.AdmissionResult;
import com.winemall.firstcome.pool.PoolTerms;
import com.winemall.firstcome.postgres.JdbcAdmissionRepository;
import com.winemall.firstcome.reconciliation.PoolAuditor;
import com.winemall.firstcome.reconciliation.PoolService;
import com.winemall.test.ServiceTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Another instance crashes during a traffic spike. This one has to store its entries.
@ServiceTest
@Tag("nightly")
class DeadWriterIT {

    private static final int UNITS = 200;

    private final AdmissionService service;
    private final PoolService pools;
    private final JdbcAdmissionRepository admissions;
    private final PoolAuditor audits;
    private final JdbcClient jdbc;
    private final Environment environment;

    @TempDir private Path directory;

    DeadWriterIT(
            AdmissionService service,
            PoolService pools,
            JdbcAdmissionRepository admissions,
            PoolAuditor audits,
            JdbcClient jdbc,
            Environment environment) {
        this.service = service;
        this.pools = pools;
        this.admissions = admissions;
        this.audits = audits;
        this.jdbc = jdbc;
        this.environment = environment;
    }

    @ParameterizedTest
    @EnumSource(DyingShop.When.class)
    void confirmed_admissions_survive_a_crash_and_no_unit_is_lost(DyingShop.When when)
            throws InterruptedException {
        // The clock of the other process is not advanced.
        var pool = new PoolTerms(UUID.randomUUID(), UNITS, 1, false, 0, Instant.EPOCH, null);
        pools.open(pool);
        var confirmedFile = directory.resolve("confirmed");

        var dying = dyingShop(pool.poolId(), when, confirmedFile);
        try {
            assertThat(dying.waitFor(TIMEOUT.multipliedBy(6).toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
        } finally {
            dying.destroyForcibly();
        }
        assertThat(dying.exitValue()).isEqualTo(DyingShop.EXIT_CODE);

        var promised = read(confirmedFile);
        // This instance may already have stored entries that the other one left.
        assertThat(promised).as("crashed before the end").hasSizeLessThan(UNITS);
        assertThat(people(pool.poolId())).containsAll(promised);
        await("entries taken over")
                .atMost(TIMEOUT)
                .until(() -> audits.audit(pool.poolId()).orElseThrow().redis().inFlight() == 0);
        while (!(decide(service, pool.poolId(), arrival(UUID.randomUUID()))
                instanceof AdmissionResult.SoldOut)) {
            assertThat(people(pool.poolId()).size()).isLessThanOrEqualTo(UNITS);
        }

        assertThat(people(pool.poolId())).hasSize(UNITS).containsAll(promised);
        assertThat(admissions.admitted(pool.poolId(), 0, UNITS + 1))
                .hasSize(UNITS)
                .last()
                .extracting(Admission::number)
                .isEqualTo((long) UNITS);
        assertThat(audits.audit(pool.poolId()).orElseThrow().drift()).isZero();
    }

    private Process dyingShop(UUID pool, DyingShop.When when, Path confirmedFile) {
        var command =
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Xshare:auto",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        DyingShop.class.getName(),
                        "--server.port=0",
                        "--spring.datasource.url=" + setting("spring.datasource.url"),
                        "--spring.datasource.username=postgres",
                        "--spring.datasource.password=postgres",
                        "--spring.data.redis.host=" + setting("spring.data.redis.host"),
                        "--spring.data.redis.port=" + setting("spring.data.redis.port"),
                        "--winemall.kafka.servers=" + setting("winemall.kafka.servers"),
                        "--winemall.tokens.keys=" + setting("winemall.tokens.keys"),
                        "--dying.pool=" + pool,
                        "--dying.when=" + when,
                        "--dying.confirmed=" + confirmedFile);
        try {
            return new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(Redirect.appendTo(Path.of("target", "dying-shop.log").toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String setting(String name) {
        return environment.getRequiredProperty(name);
    }

    private Set<UUID> people(UUID pool) {
        return new HashSet<>(
                jdbc.sql("select person from ware where pool_id = :pool")
                        .param("pool", pool)
                        .query((row, _) -> row.getObject("person", UUID.class))
                        .list());
    }

    private static Set<UUID> read(Path confirmedFile) {
        try {
            Set<UUID> people = new HashSet<>();
            // The last line may have been cut off.
            for (var line : Files.readString(confirmedFile).split("\n", -1)) {
                if (line.length() == UUID.randomUUID().toString().length()) {
                    people.add(UUID.fromString(line));
                }
            }
            return people;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
