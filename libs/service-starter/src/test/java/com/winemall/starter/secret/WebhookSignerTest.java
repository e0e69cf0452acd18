package com.winemall.starter.secret;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mock.env.MockEnvironment;

/// The example is the one of the Standard Webhooks specification.
class WebhookSignerTest {

    private static final String SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
    private static final SecretSetting SETTING =
            new SecretSetting(
                    "winemall.webhooks.secret",
                    "whsec_dGhpcyBvbmUgaXMgZm9yIHRoZSBsb2NhbCBtYWxsIG9ubHk=");
    private static final String ID = "msg_p5jXN8AQM9LWM0D4loKWxJek";
    private static final String TIME = "1614265330";
    private static final byte[] BODY = "{\"test\": 2432232314}".getBytes(UTF_8);
    private static final String SIGNATURE = "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=";

    private final TestClock clock = new TestClock(Instant.ofEpochSecond(1_614_265_330));

    @Test
    void a_valid_signature_is_accepted() {
        assertThat(signatures().areValid(ID, TIME, SIGNATURE, BODY)).isTrue();
    }

    @Test
    void one_of_several_signatures_is_enough() {
        var both = "v1,bm9uZSBvZiBvdXJz v1a,bm90IG91ciBraW5k " + SIGNATURE;

        assertThat(signatures().areValid(ID, TIME, both, BODY)).isTrue();
    }

    @Test
    void any_change_makes_the_signature_invalid() {
        var other = "{\"test\": 2432232315}".getBytes(UTF_8);

        assertThat(signatures().areValid(ID, TIME, SIGNATURE, other)).isFalse();
        assertThat(signatures().areValid(ID + "x", TIME, SIGNATURE, BODY)).isFalse();
        assertThat(signatures().areValid(ID, "1614265331", SIGNATURE, BODY)).isFalse();
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(
            strings = {
                "",
                "v1,",
                "v1",
                "g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=",
                "v2,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=",
                "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1O",
                "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE",
                "v1,\uD800"
            })
    void malformed_signatures_are_invalid(@Nullable String signature) {
        assertThat(signatures().areValid(ID, TIME, signature, BODY)).isFalse();
    }

    @Test
    void a_signature_without_an_id_or_a_time_is_invalid() {
        assertThat(signatures().areValid(null, TIME, SIGNATURE, BODY)).isFalse();
        assertThat(signatures().areValid(ID, null, SIGNATURE, BODY)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "now",
                "-1",
                "1614265330.5",
                "99999999999999999",
                "9223372036854775807",
                "9223372036854775808"
            })
    void an_invalid_time_is_rejected(String time) {
        assertThat(signatures().areValid(ID, time, SIGNATURE, BODY)).isFalse();
    }

    @Test
    void a_signature_is_valid_for_five_minutes_and_not_from_the_future() {
        clock.advance(Duration.ofMinutes(5));
        assertThat(signatures().areValid(ID, TIME, SIGNATURE, BODY)).isTrue();
        clock.advance(Duration.ofSeconds(1));
        assertThat(signatures().areValid(ID, TIME, SIGNATURE, BODY)).isFalse();

        clock.advance(Duration.ofMinutes(-10).minusSeconds(1));
        assertThat(signatures().areValid(ID, TIME, SIGNATURE, BODY)).isTrue();
        clock.advance(Duration.ofSeconds(-1));
        assertThat(signatures().areValid(ID, TIME, SIGNATURE, BODY)).isFalse();
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(
            strings = {" ", "whsec_dG9vIHNob3J0", "whsec_this is no base64 but it is long enough!"})
    void the_service_does_not_start_without_a_valid_secret(@Nullable String secret) {
        assertThatThrownBy(() -> signatures(secret, new MockEnvironment()))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageStartingWith(SETTING.property());
    }

    @Test
    void the_local_malls_secret_is_rejected_elsewhere() {
        var local = new MockEnvironment();
        local.setActiveProfiles("local");

        assertThatCode(() -> signatures(SETTING.localValue(), local)).doesNotThrowAnyException();
        assertThatThrownBy(() -> signatures(SETTING.localValue(), new MockEnvironment()))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining("local mall");
    }

    private WebhookSigner signatures() {
        return signatures(SECRET, new MockEnvironment());
    }

    private WebhookSigner signatures(@Nullable String secret, MockEnvironment environment) {
        return new WebhookSigner(
                SETTING,
                secret == null ? null : new Secret(secret),
                Duration.ofMinutes(5),
                environment,
                clock);
    }
}
