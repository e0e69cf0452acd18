package com.winemall.user.secret;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.user.secret.ServiceSecret.Purpose;
import org.junit.jupiter.api.Test;

class KeyCipherTest {

    private static final byte[] PLAIN = "a private key".getBytes(UTF_8);

    private final KeyCipher cipher = cipherUnder("a".repeat(32));

    @Test
    void a_key_can_be_decrypted_and_each_ciphertext_differs() {
        var once = cipher.encrypt("kid", PLAIN);
        var again = cipher.encrypt("kid", PLAIN);

        assertThat(once).isNotEqualTo(again);
        assertThat(new String(once, UTF_8)).doesNotContain("private");
        assertThat(cipher.decrypt("kid", once)).isEqualTo(PLAIN);
        assertThat(cipher.decrypt("kid", again)).isEqualTo(PLAIN);
    }

    @Test
    void a_key_cannot_be_decrypted_with_another_secret_or_kid_or_after_a_change() {
        var encrypted = cipher.encrypt("kid", PLAIN);

        assertThatThrownBy(() -> cipherUnder("b".repeat(32)).decrypt("kid", encrypted))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining("winemall.keys.encryption-secret");
        assertThatThrownBy(() -> cipher.decrypt("other", encrypted))
                .isInstanceOf(InvalidSettingException.class);
        encrypted[encrypted.length - 1] ^= 1;
        assertThatThrownBy(() -> cipher.decrypt("kid", encrypted))
                .isInstanceOf(InvalidSettingException.class);
    }

    private static KeyCipher cipherUnder(String secret) {
        return new KeyCipher(TestSecrets.of(secret).keyFor(Purpose.SIGNING_KEYS));
    }
}
