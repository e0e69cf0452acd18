package com.winemall.user.format1;

import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.user.secret.KeyCipher;
import com.winemall.user.secret.ServiceSecret;
import com.winemall.user.secret.ServiceSecret.Purpose;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Re-encrypts the two-factor secrets that `convert.sql` has prefixed, because format 1 derived
/// their key with another label. It is idempotent, and several instances may run it at once.
@Component
class TwoFactorKeyConversion implements SmartLifecycle {

    private static final Logger log = LoggerFactory.getLogger(TwoFactorKeyConversion.class);

    private final JdbcClient jdbc;
    private final KeyCipher oldCipher;
    private final KeyCipher newCipher;
    private volatile boolean isRunning;

    TwoFactorKeyConversion(JdbcClient jdbc, ServiceSecret secret) {
        this.jdbc = jdbc;
        this.oldCipher = new KeyCipher(secret.derive("SECOND_FACTORS", "AES"));
        this.newCipher = new KeyCipher(secret.keyFor(Purpose.TWO_FACTOR));
    }

    @Override
    public void start() {
        jdbc.sql(
                        """
                        select customer_id, substring(secret from length('format-1:') + 1) as secret
                        from two_factor
                        where position('format-1:'::bytea in secret) = 1
                        """)
                .query((row, _) -> new OldSecret(row.getObject(1, UUID.class), row.getBytes(2)))
                .list()
                .forEach(this::reEncrypt);
        isRunning = true;
    }

    /// A secret that does not decrypt stays as it is, so that a start with the right setting
    /// converts it. It must not keep all other users out.
    private void reEncrypt(OldSecret old) {
        var name = old.customerId().toString();
        try {
            jdbc.sql(
                            """
                            update two_factor set secret = :secret
                            where customer_id = :customer and secret = 'format-1:'::bytea || :old
                            """)
                    .param("customer", old.customerId())
                    .param("old", old.secret())
                    .param("secret", newCipher.encrypt(name, oldCipher.decrypt(name, old.secret())))
                    .update();
        } catch (InvalidSettingException e) {
            log.atError().addKeyValue("customerId", name).log("two-factor secret not converted", e);
        }
    }

    @Override
    public void stop() {
        isRunning = false;
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    /// Starts before the web server.
    @Override
    public int getPhase() {
        return 0;
    }

    @SuppressWarnings("ArrayRecordComponent")
    private record OldSecret(UUID customerId, byte[] secret) {}
}
