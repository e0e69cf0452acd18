package com.winemall.starter.secret;

import com.nimbusds.jose.EncryptionMethod;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWEAlgorithm;
import com.nimbusds.jose.JWEHeader;
import com.nimbusds.jose.JWEObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.DirectDecrypter;
import com.nimbusds.jose.crypto.DirectEncrypter;
import com.winemall.settings.installation.ServiceKeys;
import java.text.ParseException;
import java.util.List;
import java.util.Optional;

/// Encrypts secrets at rest (JWE with AES-256-GCM), using keys derived from the service keys.
/// Instances are immutable and thread-safe.
public final class SecretCipher {

    private static final JWEHeader HEADER =
            new JWEHeader(JWEAlgorithm.DIR, EncryptionMethod.A256GCM);

    private final List<byte[]> keys;

    /// @param purpose the key derivation label, which gives each kind of secret its own keys
    public SecretCipher(String purpose, ServiceKeys keys) {
        this.keys = keys.all().stream().map(key -> Sha256.of(purpose + " " + key)).toList();
    }

    public String seal(Secret secret) {
        try {
            var sealed = new JWEObject(HEADER, new Payload(secret.value()));
            sealed.encrypt(new DirectEncrypter(keys.getFirst()));
            return sealed.serialize();
        } catch (JOSEException e) {
            throw new IllegalStateException("cannot encrypt a secret", e);
        }
    }

    /// Returns empty if none of the current service keys decrypts the value.
    public Optional<Secret> open(String sealed) {
        return keys.stream().flatMap(key -> openWith(key, sealed).stream()).findFirst();
    }

    /// Supports key rotation: re-encrypts a secret with the first service key if it was encrypted
    /// with one of the others, and otherwise returns it unchanged.
    public String withFirstKey(String sealed) {
        return openWith(keys.getFirst(), sealed).isPresent()
                ? sealed
                : open(sealed).map(this::seal).orElse(sealed);
    }

    private static Optional<Secret> openWith(byte[] key, String sealed) {
        try {
            var secret = JWEObject.parse(sealed);
            secret.decrypt(new DirectDecrypter(key));
            return Optional.of(new Secret(secret.getPayload().toString()));
        } catch (JOSEException | ParseException _) {
            return Optional.empty();
        }
    }
}
