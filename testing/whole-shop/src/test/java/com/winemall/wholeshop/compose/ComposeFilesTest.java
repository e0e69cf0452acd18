package com.winemall.wholeshop.compose;

import static com.winemall.wholeshop.compose.ComposedMall.ONE_PROCESS;
import static com.winemall.wholeshop.compose.ComposedMall.SEPARATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import com.winemall.settings.KnownSetting;
import com.winemall.settings.KnownSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Queries compose for what the containers would get, which needs no engine. The tests that do so
/// are skipped where compose is not installed.
@EnabledOnOs(OS.LINUX)
class ComposeFilesTest {

    private static final Path DIRECTORY = ComposedMall.project().resolve("deploy/compose");
    private static final KnownSettings KNOWN = new KnownSettings();
    private static final List<String> SERVICES =
            List.of(
                    "user-service",
                    "product-service",
                    "order-service",
                    "coupon-service",
                    "order-orchestrator",
                    "notification-service",
                    "gateway");
    private static final List<String> REDIS_CLIENTS =
            List.of("order-service", "coupon-service", "gateway");

    /// Each service needs another value, so the compose files set them.
    private static final Set<String> OF_EACH_SERVICE =
            Set.of("winemall.postgres.password", "winemall.messaging.instance-id");

    private Path env;

    @BeforeEach
    void makeEnv(@TempDir Path directory) {
        env = directory.resolve(".env");
        script("make-env", "admin@shop.example", "shop.example");
    }

    @ParameterizedTest
    @ValueSource(strings = {SEPARATE, ONE_PROCESS})
    void every_setting_reaches_the_services_and_a_secret_only_those_that_need_it(String file)
            throws IOException {
        var settings =
                KNOWN.all().stream().filter(it -> !OF_EACH_SERVICE.contains(it.name())).toList();
        append(settings.stream().map(it -> variable(it) + "=" + value(variable(it))).toList());

        var containers = containers(file);

        for (var setting : settings) {
            var variable = variable(setting);
            var readers =
                    file.equals(ONE_PROCESS)
                            ? List.of("shop")
                            : setting.isSecret() ? setting.secretOf() : SERVICES;
            for (var reader : readers) {
                assertThat(containers.path(reader).path("environment").path(variable).asString(""))
                        .as("%s in %s", variable, reader)
                        .isEqualTo(value(variable));
            }
            if (setting.isSecret()) {
                assertThat(having(value(variable), containers))
                        .as(variable)
                        .hasSameElementsAs(readers);
            }
        }
    }

    @Test
    void the_passwords_of_the_servers_reach_only_their_clients() throws IOException {
        var clients =
                Map.of(
                        "WINEMALL_SUPERUSER_DATABASE_PASSWORD", List.of("postgres"),
                        "WINEMALL_USERS_DATABASE_PASSWORD", List.of("postgres", "user-service"),
                        "WINEMALL_PRODUCTS_DATABASE_PASSWORD",
                                List.of("postgres", "product-service"),
                        "WINEMALL_ORDERS_DATABASE_PASSWORD", List.of("postgres", "order-service"),
                        "WINEMALL_COUPONS_DATABASE_PASSWORD", List.of("postgres", "coupon-service"),
                        "WINEMALL_ORCHESTRATOR_DATABASE_PASSWORD",
                                List.of("postgres", "order-orchestrator"),
                        "WINEMALL_NOTIFICATIONS_DATABASE_PASSWORD",
                                List.of("postgres", "notification-service"),
                        "WINEMALL_REDIS_PASSWORD", REDIS_CLIENTS,
                        "SPRING_DATA_REDIS_SENTINEL_PASSWORD", REDIS_CLIENTS);
        append(clients.keySet().stream().map(name -> name + "=" + value(name)).toList());

        var containers = containers(SEPARATE);

        clients.forEach((name, expected) ->
                assertThat(having(value(name), containers)).as(name).hasSameElementsAs(expected));
        assertThat(having(value("WINEMALL_SUPERUSER_DATABASE_PASSWORD"), containers(ONE_PROCESS)))
                .containsExactlyInAnyOrder("postgres", "backup");
    }

    /// Spring would look for sentinels even if the password were empty.
    @Test
    void without_sentinels_the_clients_of_redis_get_no_password_for_them() {
        var containers = containers(SEPARATE);

        assertThat(REDIS_CLIENTS)
                .map(client -> containers.required(client).required("environment"))
                .noneMatch(it -> it.hasNonNull("SPRING_DATA_REDIS_SENTINEL_PASSWORD"));
    }

    @ParameterizedTest
    @ValueSource(strings = {SEPARATE, ONE_PROCESS})
    void a_new_shop_has_no_simulator_and_no_example_of_a_seller(String file) {
        var containers = containers(file);

        assertThat(containers.propertyNames()).contains("https");
        assertThat(containers.toString())
                .doesNotContainIgnoringCase("simulator")
                .doesNotContain("WINEMALL_MERCHANT");
        assertThat(unknownVariables(containers)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {SEPARATE, ONE_PROCESS})
    void a_trial_has_the_simulators_and_every_container_has_a_bounded_log(String file)
            throws IOException {
        append(
                List.of(
                        "WINEMALL_MERCHANT_NAME='Cave à vin'",
                        Files.readString(DIRECTORY.resolve("simulators.env"))));

        var containers = containers(file);

        assertThat(containers.propertyNames()).contains("https", "simulators");
        var gateway =
                containers.path(file.equals(SEPARATE) ? "gateway" : "shop").path("environment");
        assertThat(gateway.path("WINEMALL_PAYMENTS_PROVIDER_KIND").asString())
                .isEqualTo("SIMULATOR");
        assertThat(gateway.path("WINEMALL_MERCHANT_NAME").asString()).isEqualTo("Cave à vin");
        assertThat(
                        containers
                                .at(
                                        "/simulators/environment/WINEMALL_PAYMENTS_PROVIDER_WEBHOOKSECRET")
                                .asString())
                .startsWith("whsec_");
        assertThat(unknownVariables(containers)).isEmpty();
        assertThat(containers.values())
                .allMatch(container -> container.at("/logging/options").has("max-size"));
    }

    @Test
    void the_shop_runs_the_image_that_the_release_workflow_publishes() throws IOException {
        append(List.of("WINEMALL_TAG=2.1.0"));
        var workflow =
                Files.readString(ComposedMall.project().resolve(".github/workflows/release.yaml"));

        var image = containers(ONE_PROCESS).at("/shop/image").asString();

        assertThat(workflow)
                .contains("WINEMALL_REPOSITORY=$(deploy/images/repository)", "- all-in-one");
        assertThat(image).isEqualTo(script("../images/repository") + "/all-in-one:2.1.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Asia/Seoul", "Europe/Paris"})
    void the_next_backup_is_at_four_in_the_morning_in_the_zone_of_the_shop(String zone)
            throws IOException {
        append(List.of("WINEMALL_SHOP_ZONE=" + zone));
        var given = containers(ONE_PROCESS).at("/backup/environment/TZ").asString();
        var before = Instant.now();

        var printed =
                ComposedMall.run(
                        Map.of("TZ", given), DIRECTORY.resolve("backup").toString(), "next");

        var next = OffsetDateTime.parse(printed.strip()).atZoneSameInstant(ZoneId.of(zone));
        assertThat(next.toLocalTime()).isEqualTo(LocalTime.of(4, 0));
        assertThat(next.toInstant()).isBetween(before, before.plus(Duration.ofHours(25)));
    }

    @Test
    void the_backup_follows_the_zone_that_was_chosen_in_the_console(@TempDir Path programs)
            throws IOException {
        var psql = Files.writeString(programs.resolve("psql"), "#!/bin/sh\necho Europe/Paris\n");
        assertThat(psql.toFile().setExecutable(true)).isTrue();
        var environment =
                Map.of("TZ", "Asia/Seoul", "PATH", programs + ":" + System.getenv("PATH"));

        var printed = ComposedMall.run(environment, DIRECTORY.resolve("backup").toString(), "next");

        var next =
                OffsetDateTime.parse(printed.strip()).atZoneSameInstant(ZoneId.of("Europe/Paris"));
        assertThat(next.toLocalTime()).isEqualTo(LocalTime.of(4, 0));
    }

    private static String variable(KnownSetting setting) {
        return setting.variable().replace("_KEY_", "_KAKAO_");
    }

    private static String value(String variable) {
        return "value-of-" + variable + ".";
    }

    private static List<String> having(String value, JsonNode containers) {
        return containers
                .propertyStream()
                .filter(container -> container.getValue().toString().contains(value))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static List<String> unknownVariables(JsonNode containers) {
        return containers
                .valueStream()
                .flatMap(container -> container.path("environment").propertyNames().stream())
                .filter(name -> name.startsWith("WINEMALL_") && !KNOWN.isKnown(name))
                .toList();
    }

    private void append(List<String> lines) throws IOException {
        Files.write(env, lines, StandardOpenOption.APPEND);
    }

    private String script(String name, String... arguments) {
        return run(List.of(DIRECTORY.resolve(name).toString()), arguments).strip();
    }

    private JsonNode containers(String file) {
        var compose =
                Stream.of(List.of("docker", "compose"), List.of("docker-compose"))
                        .filter(command -> ComposedMall.succeeds(with(command, "version")))
                        .findFirst()
                        .orElseGet(() -> abort("compose is not installed"));
        var path = DIRECTORY.resolve(file).toString();
        var config =
                run(
                        compose,
                        "--file",
                        path,
                        "--env-file",
                        env.toString(),
                        "config",
                        "--format",
                        "json");
        return new JsonMapper().readTree(config).path("services");
    }

    private String run(List<String> program, String... arguments) {
        return ComposedMall.run(
                Map.of("WINEMALL_ENV_FILE", env.toString()), with(program, arguments));
    }

    private static String[] with(List<String> program, String... arguments) {
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of(arguments));
        return command.toArray(String[]::new);
    }
}
