package com.winemall.user.secret;

import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.secret.SecretSetting;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.KDF;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.spec.HKDFParameterSpec;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/// The service's secret. Each purpose has its own key, derived with HKDF.
@Component
public class ServiceSecret {

    private static final SecretSetting SETTING =
            new SecretSetting(
                    "winemall.keys.encryption-secret", "this-secret-is-for-the-local-mall-only");
    private static final int KEY_BYTES = 32;

    private final byte[] secret;
    private final Map<Purpose, SecretKey> keys = new ConcurrentHashMap<>();

    /// @throws InvalidSettingException if the secret is missing, too short or the local mall's
    ServiceSecret(SecretSettings settings, Environment environment) {
        this.secret = SETTING.require(settings.encryptionSecret(), environment);
    }

    public SecretKey keyFor(Purpose purpose) {
        return keys.computeIfAbsent(purpose, it -> derive(it.name(), it.algorithm));
    }

    /// Derives a key without caching it. Prefer [#keyFor].
    public SecretKey derive(String label, String algorithm) {
        try {
            return KDF.getInstance("HKDF-SHA256")
                    .deriveKey(
                            algorithm,
                            HKDFParameterSpec.ofExtract()
                                    .addIKM(secret)
                                    .thenExpand(label.getBytes(StandardCharsets.UTF_8), KEY_BYTES));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot derive the key for " + label, e);
        }
    }

    public byte[] hmac(Purpose purpose, String text) {
        try {
            var mac = Mac.getInstance(purpose.algorithm);
            mac.init(keyFor(purpose));
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot compute an HMAC for " + purpose, e);
        }
    }

    /// Renaming a constant changes its key: what was encrypted or signed with it becomes invalid.
    public enum Purpose {
        SIGNING_KEYS("AES"),
        PASSWORD_FINGERPRINTS("HmacSHA256"),
        PASSWORD_SALTS("HmacSHA256"),
        REFRESH_TOKENS("HmacSHA256"),
        KNOWN_BROWSERS("HmacSHA256"),
        IDENTITIES("HmacSHA256"),
        MAILBOXES("HmacSHA256"),
        MAILBOX_CLAIMS("HmacSHA256"),
        PASSKEY_CHALLENGES("HmacSHA256"),
        PROOFS_OF_WORK("HmacSHA256"),
        TWO_FACTOR("AES"),
        PROVIDER_TOKENS("AES"),
        RECOVERY_CODES("HmacSHA256");

        private final String algorithm;

        Purpose(String algorithm) {
            this.algorithm = algorithm;
        }
    }

    /// @param encryptionSecret the same on all instances
    @ConfigurationProperties("winemall.keys")
    record SecretSettings(@Nullable Secret encryptionSecret) {}
}
