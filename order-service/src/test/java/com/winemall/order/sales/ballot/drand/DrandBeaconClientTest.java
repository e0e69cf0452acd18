package com.winemall.order.sales.ballot.drand;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import com.winemall.order.sales.core.sale.Beacon;
import com.winemall.settings.installation.InvalidSettingException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/// The signatures are those that drand's quicknet has published.
class DrandBeaconClientTest {

    private static final Instant GENESIS = Instant.parse("2023-08-23T15:09:27Z");
    private static final String PATH =
            "/52db9ba70e0cc0f6eaf7803dd07447a1f5477735fd3f661792ba94600c84e971/public/1000";
    private static final String SIGNATURE_OF_ROUND_1 =
            "b55e7cb2d5c613ee0b2e28d6750aabbb78c39dcc96bd9d38c2c2e12198df95571de8e8e402a0cc48871c7089a2b3af4b";
    private static final Beacon.Value ROUND_1000 =
            new Beacon.Value(
                    1000,
                    "fe290beca10872ef2fb164d2aa4442de4566183ec51c56ff3cd603d930e54fdd",
                    "b44679b9a59af2ec876b1a6b1ad52ea9b1615fc3982b19576350f93447cb1125e342b73a8dd2bacbe47e4b6b63ed5e39");

    private HttpServer server;
    private int relays;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @ParameterizedTest
    @CsvSource({"-PT9S,1", "PT0S,1", "PT0.000001S,2", "PT3S,2", "PT3.5S,3", "PT2997S,1000"})
    void a_round_is_never_public_before_the_time_for_which_it_is_named(Duration age, long round) {
        var named = beacon("enabled", "true").roundAt(GENESIS.plus(age));

        assertThat(named).map(Beacon.Round::round).contains(round);
    }

    @Test
    void a_shop_without_a_beacon_names_no_round() {
        assertThat(beacon("enabled", "false").roundAt(GENESIS)).isEmpty();
    }

    @Test
    void a_known_round_is_verified_without_a_relay() {
        assertThat(beacon("relays", "http://127.0.0.1:1").canVerify()).isTrue();
    }

    @Test
    void the_randomness_comes_from_the_verified_signature() {
        assertThat(findAt(signing(ROUND_1000.signature()) + "/")).contains(ROUND_1000);
    }

    @Test
    void relays_that_fail_or_respond_incorrectly_are_skipped() {
        var bad =
                String.join(
                        ",",
                        "http://127.0.0.1:1",
                        relay(425, "Requested future beacon"),
                        relay(200, "<html>"),
                        relay(200, "{}"),
                        signing("00".repeat(48)),
                        signing(SIGNATURE_OF_ROUND_1));

        assertThat(findAt(bad)).isEmpty();
        assertThat(findAt(bad + "," + signing(ROUND_1000.signature()))).contains(ROUND_1000);
    }

    @ParameterizedTest
    @CsvSource({"relays,api.drand.sh", "chain.hash,52db", "chain.public-key,83", "chain.period,0"})
    void an_invalid_setting_stops_the_start(String setting, String value) {
        assertThatThrownBy(() -> beacon(setting, value))
                .hasRootCauseInstanceOf(InvalidSettingException.class);
    }

    private static Optional<Beacon.Value> findAt(String relays) {
        var beacon = beacon("relays", relays);
        return beacon.find(beacon.roundAt(GENESIS.plusSeconds(2997)).orElseThrow());
    }

    private static Beacon beacon(String setting, String value) {
        var source = new MapConfigurationPropertySource(Map.of("beacon." + setting, value));
        return new DrandBeaconClient(
                new Binder(source).bindOrCreate("beacon", BeaconSettings.class));
    }

    private String signing(String signature) {
        return relay(
                200, "{\"round\":1000,\"randomness\":\"00\",\"signature\":\"" + signature + "\"}");
    }

    private String relay(int status, String body) {
        var name = "/relay-" + ++relays;
        server.createContext(
                name + PATH,
                exchange -> {
                    try (exchange) {
                        exchange.sendResponseHeaders(status, body.length());
                        exchange.getResponseBody().write(body.getBytes(UTF_8));
                    }
                });
        return "http://127.0.0.1:" + server.getAddress().getPort() + name;
    }
}
