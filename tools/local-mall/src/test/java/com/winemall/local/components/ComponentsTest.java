package com.winemall.local.components;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.ports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ComponentsTest {

    @TempDir private Path directory;

    private MallHome home;

    @BeforeEach
    void move() {
        home = new MallHome(directory, directory.resolve("mall"));
    }

    @Test
    void the_first_instance_has_the_usual_port_and_the_others_higher_ones() {
        var components = components(Settings.DEFAULT.withInstances("order-service", 3));

        assertThat(components.instances("order-service"))
                .extracting(Component::name)
                .containsExactly("order-service", "order-service#2", "order-service#3");
        assertThat(components.instances("order-service"))
                .extracting(Component::ports)
                .containsExactly(List.of(8083), List.of(8183), List.of(8283));
        assertThat(components.instances("product-service")).hasSize(1);
    }

    @Test
    void an_instance_is_found_by_its_number() {
        var components = components(Settings.DEFAULT.withInstances("order-service", 2));

        assertThat(components.find("order-service#1")).isEqualTo(components.find("order-service"));
        assertThat(components.find("order-service#2")).isPresent();
        assertThat(components.find("order-service#3")).isEmpty();
        assertThat(components.find("product-service#2")).isEmpty();
        assertThat(components.find("gateway#2")).isPresent();
        assertThat(components.find("redis")).isPresent();
    }

    @Test
    void no_two_components_share_a_port() {
        var everything =
                Components.scalable().stream()
                        .reduce(
                                Settings.DEFAULT,
                                (settings, service) ->
                                        settings.withInstances(
                                                service, Components.INSTANCES_MAX + 1),
                                (one, _) -> one);

        assertThat(portsOf(everything)).doesNotHaveDuplicates().hasSize(9 + 2 + 6 * 4);
    }

    @Test
    void offering_instances_changes_the_addresses_of_one_service_only() throws IOException {
        var components = components(Settings.DEFAULT.withInstances("order-service", 2));
        components.registerAll();

        components.register("order-service", components.instances("order-service", 2).reversed());

        assertThat(read(new InstanceRegistry(home).file()))
                .hasSize(6)
                .containsEntry("order-service", "http://127.0.0.1:8183,http://127.0.0.1:8083")
                .containsEntry("user-service", "http://127.0.0.1:8081");
    }

    @Test
    void the_number_of_instances_is_stored() {
        var two = Settings.DEFAULT.withInstances("order-service", 2);
        two.save(home);

        assertThat(Settings.load(home)).contains(two);
        assertThat(two.instances("order-service")).isEqualTo(2);
        assertThat(two.instances("user-service")).isEqualTo(1);
        assertThat(two.withInstances("order-service", 1)).isEqualTo(Settings.DEFAULT);
    }

    @Test
    void the_settings_of_an_earlier_version_get_the_defaults_of_newer_options() throws IOException {
        Files.createDirectories(home.settings().getParent());
        Files.writeString(
                home.settings(),
                """
                {"port":8099,"paymentWindow":"PT5M","unattendedPaymentWindow":"PT24H",
                 "limits":"wide","adultCheck":"OFF","oneProcess":true,"scale":{}}
                """);

        assertThat(Settings.load(home))
                .contains(
                        Settings.DEFAULT
                                .withLimits(Limits.WIDE)
                                .withPort(8099)
                                .withOneProcess(true));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void an_offset_moves_the_ports_of_all_components(boolean oneProcess) {
        var standard = Settings.DEFAULT.withOneProcess(oneProcess);

        var moved = portsOf(standard.withPorts(Ports.movedBy(1000)));

        assertThat(moved).isEqualTo(portsOf(standard).stream().map(it -> it + 1000).toList());
    }

    @Test
    void the_services_are_told_only_the_ports_that_are_not_their_defaults() throws IOException {
        var ports = new Ports(8080, 0, Map.of("postgres", 20_001, "user-service", 20_002));

        var file = ServiceDefaults.write(home, Settings.DEFAULT.withPorts(ports));

        assertThat(read(home.directory().resolve(file)))
                .isEqualTo(
                        Map.of(
                                "winemall.postgres.address", "127.0.0.1:20001",
                                "winemall.services.user-service.address",
                                        "http://127.0.0.1:20002"));
    }

    private List<Integer> portsOf(Settings settings) {
        return components(settings).all().stream().flatMap(it -> it.ports().stream()).toList();
    }

    private Components components(Settings settings) {
        return new Components(home, settings, false);
    }

    private static Map<Object, Object> read(Path path) throws IOException {
        var lines = new Properties();
        try (var file = Files.newBufferedReader(path)) {
            lines.load(file);
        }
        return lines;
    }
}
