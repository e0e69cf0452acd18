package com.winemall.wholeshop.compose;

import static com.winemall.wholeshop.compose.ComposedMall.ONE_PROCESS;
import static com.winemall.wholeshop.compose.ComposedMall.SEPARATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import com.winemall.settings.installation.KnownSetting;
import com.winemall.settings.installation.KnownSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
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
                .containsExactly("postgres");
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

    @ParameterizedTest
    @ValueSource(strings = {SEPARATE, ONE_PROCESS})
    void only_the_backups_get_their_secrets(String file) throws IOException {
        var secrets =
                List.of(
                        "WINEMALL_BACKUP_SECRET",
                        "WINEMALL_BACKUP_S3_ACCESSKEY",
                        "WINEMALL_BACKUP_S3_SECRETKEY");
        append(secrets.stream().map(name -> name + "=" + value(name)).toList());

        var containers = containers(file);

        assertThat(secrets)
                .allSatisfy(name ->
                        assertThat(having(value(name), containers))
                                .containsExactlyInAnyOrder("postgres", "backup"));
    }

    @ParameterizedTest
    @ValueSource(strings = {SEPARATE, ONE_PROCESS})
    void our_images_are_never_pulled_and_the_others_have_exact_versions(String file)
            throws IOException {
        append(List.of(Files.readString(DIRECTORY.resolve("simulators.env"))));

        for (var container : containers(file)) {
            var image = container.path("image").asString();
            if (image.startsWith("localhost/winemall/")) {
                assertThat(container.path("pull_policy").asString("")).as(image).isEqualTo("never");
            } else {
                assertThat(image).matches("(apache/kafka|valkey/valkey|caddy):\\d+\\.\\d+\\.\\d+");
            }
        }
    }

    /// The stand-ins record the backups that the script requests.
    @ParameterizedTest
    @ValueSource(strings = {"Asia/Seoul", "Europe/Paris", "America/Los_Angeles"})
    void a_backup_is_due_in_each_repository_that_has_none_since_four_in_the_zone_of_the_shop(
            String zone, @TempDir Path programs) throws IOException {
        var now = ZonedDateTime.now(ZoneId.of(zone));
        var four = now.minusDays(now.getHour() < 4 ? 1 : 0).with(LocalTime.of(4, 0));
        program(programs.resolve("psql"), "echo " + zone);
        program(programs.resolve("jq"), "cat");
        program(
                programs.resolve("pgbackrest"),
                """
                case "$1 ${2:-}" in
                  "info --repo=1") echo %d ;;
                  "info --repo=2") echo %d ;;
                  backup*) echo "$@" ;;
                esac
                """
                        .formatted(four.toEpochSecond(), four.toEpochSecond() - 1));
        var environment =
                Map.of(
                        "TZ",
                        "UTC",
                        "TMPDIR",
                        programs.toString(),
                        "WINEMALL_BACKUP_S3_BUCKET",
                        "copy",
                        "PATH",
                        programs + ":" + System.getenv("PATH"));

        var printed =
                ComposedMall.run(
                        environment, DIRECTORY.resolve("pgbackrest/backup").toString(), "due");

        assertThat(printed.lines()).containsExactly("backup --repo=2 --type=full");
    }

    private static void program(Path file, String script) throws IOException {
        Files.writeString(file, "#!/bin/sh\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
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
