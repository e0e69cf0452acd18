package com.winemall.user.password;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import com.winemall.user.WatchedEncoder;
import com.winemall.user.password.PasswordConfiguration.HashingCosts;
import com.winemall.user.secret.TestSecrets;
import java.text.Normalizer;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.util.unit.DataSize;

class PasswordHasherTest {

    private static final int AT_ONCE_MAX = 2;

    private final HashingCosts costs =
            new HashingCosts(DataSize.ofKilobytes(64), 1, AT_ONCE_MAX, Duration.ofMillis(20));
    private final WatchedEncoder encoder =
            new WatchedEncoder(new PasswordConfiguration().passwordEncoder(costs));
    private final PasswordHasher passwords =
            new PasswordHasher(encoder, costs, TestSecrets.of("s".repeat(32)));

    @AfterEach
    void close() {
        passwords.close();
    }

    @Test
    void a_password_matches_its_own_hash_only() {
        var hash = passwords.hash(new Secret("correct horse battery"));

        assertThat(hash).startsWith("$argon2id$v=19$m=64,t=1,p=1$");
        assertThat(passwords.matches(new Secret("correct horse battery"), hash)).isTrue();
        assertThat(passwords.matches(new Secret("correct horse batterz"), hash)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1234567890",
                "qwertyuiop",
                "1q2w3e4r5t",
                "Password123",
                "p@ssw0rd123",
                "chardonnay",
                "aaaaaaaaaaaa",
                "abcdefghijklmnopqrstuvwxyz"
            })
    void a_common_password_is_rejected(String common) {
        assertThatThrownBy(() -> passwords.hash(new Secret(common)))
                .isInstanceOf(PasswordTooCommonException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "winemall-admin",
                "a long secret",
                "gone by tomorrow",
                "a long enough password"
            })
    void the_passwords_of_the_demos_are_accepted(String text) {
        var password = new Secret(text);

        assertThat(passwords.matches(password, passwords.hash(password))).isTrue();
    }

    @Test
    void a_hash_for_an_address_is_found_with_that_address_and_password_only() {
        var password = new Secret("correct horse battery");
        var hash = passwords.hashForAddress(password, "anna@example.test");

        assertThat(passwords.matches(password, hash)).isTrue();
        assertThat(hash)
                .isEqualTo(passwords.hashForLookup(password, "anna@example.test"))
                .isNotEqualTo(passwords.hashForLookup(password, "bora@example.test"))
                .isNotEqualTo(passwords.hashForLookup(new Secret("other"), "anna@example.test"));
    }

    @Test
    void every_character_of_a_long_password_counts() {
        var beginning = "포도주를주세요정말로" + "포".repeat(117);
        var hash = passwords.hash(new Secret(beginning + "도"));

        assertThat(passwords.matches(new Secret(beginning + "도"), hash)).isTrue();
        assertThat(passwords.matches(new Secret(beginning + "포"), hash)).isFalse();
    }

    @Test
    void it_does_not_matter_how_a_keyboard_composes_a_syllable() {
        var decomposed = Normalizer.normalize("포도주를주세요정말로", Normalizer.Form.NFD);

        var hash = passwords.hash(new Secret("포도주를주세요정말로"));

        assertThat(passwords.matches(new Secret(decomposed), hash)).isTrue();
    }

    @Test
    void the_dummy_hash_costs_as_much_as_a_real_one_and_never_matches() {
        var password = new Secret("correct horse battery");
        var hash = passwords.hash(password);

        assertThat(encoder.hashesOf(() -> passwords.matches(password, hash))).isEqualTo(1);
        assertThat(encoder.hashesOf(() -> assertThat(passwords.matchesDummy(password)).isFalse()))
                .isEqualTo(1);
        assertThat(passwords.dummyHash().substring(0, passwords.dummyHash().indexOf("p=1$")))
                .isEqualTo(hash.substring(0, hash.indexOf("p=1$")));
        assertThat(passwords.dummyHash()).hasSameSizeAs(hash);
    }

    @Test
    void without_a_free_permit_hashing_is_rejected_after_a_short_wait() {
        var password = new Secret("correct horse battery");
        var hash = passwords.hash(password);

        // Each comparison goes on while the next one is made.
        encoder.interrupt(() -> {
            encoder.interrupt(() ->
                    assertThatThrownBy(() -> passwords.hash(password))
                            .isInstanceOfSatisfying(
                                    ProblemException.class,
                                    rejection ->
                                            assertThat(rejection.problem())
                                                    .isEqualTo(CommonProblem.SERVICE_UNAVAILABLE)));
            assertThat(passwords.matches(password, hash)).isTrue();
        });
        assertThat(passwords.matches(password, hash)).isTrue();

        assertThat(passwords.matches(password, hash)).as("the permits are free again").isTrue();
    }

    @Test
    void passwords_are_hashed_on_platform_threads() throws InterruptedException {
        var hashedOn = new AtomicReference<Thread>();
        encoder.interrupt(() -> hashedOn.set(Thread.currentThread()));

        Thread.startVirtualThread(() -> passwords.matchesDummy(new Secret("any"))).join();

        assertThat(hashedOn.get().isVirtual()).isFalse();
    }

    @Test
    void a_failed_hash_releases_its_permit() {
        for (int i = 0; i <= AT_ONCE_MAX; i++) {
            encoder.interrupt(() -> {
                throw new IllegalArgumentException("out of luck");
            });
            assertThatThrownBy(() -> passwords.matchesDummy(new Secret("any")))
                    .hasCauseInstanceOf(IllegalArgumentException.class);
        }

        assertThat(passwords.matchesDummy(new Secret("any"))).isFalse();
    }

    @Test
    void a_fingerprint_is_the_same_for_the_same_password_under_the_same_secret() {
        var elsewhere = new PasswordHasher(encoder, costs, TestSecrets.of("t".repeat(32)));
        var fingerprint = passwords.fingerprint(new Secret("correct horse battery"));

        assertThat(passwords.fingerprint(new Secret("correct horse battery")))
                .isEqualTo(fingerprint);
        assertThat(passwords.fingerprint(new Secret("correct horse batterz")))
                .isNotEqualTo(fingerprint);
        assertThat(elsewhere.fingerprint(new Secret("correct horse battery")))
                .isNotEqualTo(fingerprint);
    }
}
