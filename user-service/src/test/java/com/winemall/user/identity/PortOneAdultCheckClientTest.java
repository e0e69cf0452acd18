package com.winemall.user.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.contracts.CustomerId;
import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.settings.installation.ProviderStatus;
import com.winemall.starter.secret.Secret;
import com.winemall.test.ScriptedServer;
import com.winemall.user.identity.AdultCheck.Result.Identified;
import com.winemall.user.identity.AdultCheck.Result.NoResponse;
import com.winemall.user.identity.AdultCheck.Result.UnknownToken;
import com.winemall.user.identity.PortOneAdultCheckClient.IdentificationSettings;
import io.portone.sdk.server.identityverification.IdentityVerification;
import java.time.Duration;
import java.util.UUID;
import kotlinx.serialization.json.Json;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.web.client.RestClient;

/// The responses are read by the types of PortOne's own client, `io.portone:server-sdk` 0.24.0,
/// first.
class PortOneAdultCheckClientTest {

    private static final CustomerId USER = new CustomerId(new UUID(0, 1));
    private static final String TOKEN = "00000000000000000000000000000001aB3dE6gH";
    private static final String VERIFICATION = "GET /identity-verifications/" + TOKEN;

    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(10);

    private final ScriptedServer portOne = new ScriptedServer();
    private final AdultCheck agency = agency("store-1", LONG_TIMEOUT);

    @AfterEach
    void close() {
        portOne.close();
    }

    @Test
    void the_window_is_opened_for_the_user() {
        var window = agency.window(USER);

        assertThat(window)
                .containsEntry("provider", "PORTONE")
                .containsEntry("storeId", "store-1")
                .containsEntry("channelKey", "channel-1");
        assertThat(window.get("identityVerificationId"))
                .matches("00000000000000000000000000000001[0-9a-f]{8}");
    }

    @Test
    void a_person_is_known_by_ci_and_year_of_birth() {
        portOne.respond(VERIFICATION, 200, verified("\"ci\": \"the-ci\", \"di\": \"a-di\","));

        assertThat(agency.identify(USER, TOKEN)).isEqualTo(new Identified("the-ci", 2007));

        var request = portOne.requests().getFirst();
        assertThat(request.header("Authorization")).isEqualTo("PortOne secret");
        assertThat(request.query()).isEqualTo("storeId=store-1");
    }

    @Test
    void another_users_verification_is_worth_nothing() {
        assertThat(agency.identify(new CustomerId(new UUID(0, 2)), TOKEN))
                .isEqualTo(new UnknownToken());
        assertThat(portOne.requests()).isEmpty();
    }

    @Test
    void neither_is_one_that_was_not_finished() {
        portOne.respond(
                VERIFICATION,
                200,
                exact(
                        """
                        {"status": "READY", "id": "1", "requestedAt": "2026-12-20T08:00:00Z",
                         "updatedAt": "2026-12-20T08:00:00Z",
                         "statusChangedAt": "2026-12-20T08:00:00Z", "version": "V2",
                         "requestedCustomer": {}}\
                        """));
        portOne.respond(VERIFICATION, 404, "{\"type\": \"IDENTITY_VERIFICATION_NOT_FOUND\"}");

        assertThat(agency.identify(USER, TOKEN)).isEqualTo(new UnknownToken());
        assertThat(agency.identify(USER, TOKEN)).isEqualTo(new UnknownToken());
    }

    @Test
    void without_a_ci_one_person_could_have_many_accounts() {
        portOne.respond(VERIFICATION, 200, verified("\"di\": \"a-di\","));

        assertThat(agency.identify(USER, TOKEN)).isEqualTo(new AdultCheck.Result.Incomplete());
    }

    @ParameterizedTest
    @ValueSource(ints = {401, 500, 502})
    void an_agency_that_fails_can_be_retried(int status) {
        portOne.respond(VERIFICATION, status, "{}");

        assertThat(agency.identify(USER, TOKEN)).isEqualTo(new NoResponse());
    }

    @Test
    void so_can_one_that_is_slow_or_down() {
        portOne.neverRespond(VERIFICATION);
        var withShortTimeout = agency("store-1", Duration.ofMillis(200));
        assertThat(withShortTimeout.identify(USER, TOKEN)).isEqualTo(new NoResponse());

        portOne.close();
        assertThat(agency.identify(USER, TOKEN)).isEqualTo(new NoResponse());
    }

    @ParameterizedTest
    @CsvSource({"404, WORKS", "401, KEY_REJECTED", "403, KEY_REJECTED", "500, NO_RESPONSE"})
    void a_probe_distinguishes_a_wrong_key_from_an_outage(int status, ProviderStatus.State state) {
        portOne.respond("GET /identity-verifications/" + "0".repeat(32), status, "{}");
        var settings = new IdentificationSettings(new Secret("secret"), "store-1", "channel-1");

        var probed =
                new PortOneAdultCheckClient(
                                portOne.url(),
                                LONG_TIMEOUT,
                                settings,
                                RestClient.builder(),
                                () -> new UUID(0, 0))
                        .probe();

        assertThat(probed.state()).isEqualTo(state);
    }

    @Test
    void without_its_settings_there_is_no_agency() {
        assertThatThrownBy(() -> agency(null, LONG_TIMEOUT))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessage("winemall.identification.portone.store-id is not set");
    }

    private static String verified(String ids) {
        return exact(
                """
                {"status": "VERIFIED", "id": "1", "requestedAt": "2026-12-20T08:00:00Z",
                 "updatedAt": "2026-12-20T08:01:00Z", "statusChangedAt": "2026-12-20T08:01:00Z",
                 "verifiedAt": "2026-12-20T08:01:00Z", "pgTxId": "tx-1", "pgRawResponse": "",
                 "version": "V2",
                 "verifiedCustomer": {%s "name": "Kim", "birthDate": "2007-12-31"}}\
                """
                        .formatted(ids));
    }

    private static String exact(String json) {
        Json.Default.decodeFromString(IdentityVerification.Recognized.Companion.serializer(), json);
        return json;
    }

    private AdultCheck agency(@Nullable String storeId, Duration timeLimit) {
        return new PortOneAdultCheckClient(
                portOne.url(),
                timeLimit,
                new IdentificationSettings(new Secret("secret"), storeId, "channel-1"),
                RestClient.builder(),
                UUID::randomUUID);
    }
}
