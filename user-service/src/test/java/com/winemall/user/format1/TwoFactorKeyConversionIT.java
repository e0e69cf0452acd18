package com.winemall.user.format1;

import static com.winemall.user.Api.PASSWORD;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.user.Api;
import com.winemall.user.Api.Account;
import com.winemall.user.UserServiceTest;
import com.winemall.user.secret.KeyCipher;
import com.winemall.user.secret.ServiceSecret;
import com.winemall.user.secret.ServiceSecret.Purpose;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

@UserServiceTest
class TwoFactorKeyConversionIT {

    private static final String APP_SECRET = "12345678901234567890";
    private static final String RECOVERY_CODE = "abcdefghjk";

    private final Api api;
    private final JdbcClient jdbc;
    private final ServiceSecret secret;
    private final TwoFactorKeyConversion conversion;

    TwoFactorKeyConversionIT(
            Api api, JdbcClient jdbc, ServiceSecret secret, TwoFactorKeyConversion conversion) {
        this.api = api;
        this.jdbc = jdbc;
        this.secret = secret;
        this.conversion = conversion;
    }

    @Test
    void a_user_keeps_the_secret_of_the_app_and_the_recovery_codes() {
        var user = aConvertedUser("SECOND_FACTORS");

        conversion.start();
        var converted = storedSecret(user);
        conversion.start();

        assertThat(storedSecret(user)).isEqualTo(converted);
        var cipher = new KeyCipher(secret.keyFor(Purpose.TWO_FACTOR));
        assertThat(cipher.decrypt(user.id(), converted)).isEqualTo(APP_SECRET.getBytes(UTF_8));
        var login = Map.of("email", user.email(), "password", PASSWORD, "code", RECOVERY_CODE);
        assertThat(api.post("/api/auth/login", login).status()).isEqualTo(200);
    }

    @Test
    void a_secret_that_does_not_decrypt_is_kept_for_the_next_start() {
        var user = aConvertedUser("ANOTHER_KEY");
        var before = storedSecret(user);

        conversion.start();

        assertThat(storedSecret(user)).isEqualTo(before);
        jdbc.sql("delete from two_factor where customer_id = ?::uuid").param(user.id()).update();
    }

    private Account aConvertedUser(String keyLabel) {
        var user = api.aUser();
        var cipher = new KeyCipher(secret.derive(keyLabel, "AES"));
        jdbc.sql(
                        """
                        insert into two_factor (customer_id, secret, confirmed, recovery_codes)
                        values (:customer::uuid, 'format-1:'::bytea || :secret, true, array[:code::bytea])
                        """)
                .param("customer", user.id())
                .param("secret", cipher.encrypt(user.id(), APP_SECRET.getBytes(UTF_8)))
                .param("code", secret.hmac(Purpose.RECOVERY_CODES, RECOVERY_CODE))
                .update();
        return user;
    }

    private byte[] storedSecret(Account user) {
        return jdbc.sql("select secret from two_factor where customer_id = ?::uuid")
                .param(user.id())
                .query((row, _) -> row.getBytes(1))
                .single();
    }
}
