package com.winemall.starter.secret;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.Curve;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Provider;
import org.conscrypt.Conscrypt;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates the signers of access tokens and receipts. They use BoringSSL through Conscrypt, which
/// is several times faster than the JDK and needs no warm-up (ADR 77). The provider is not
/// installed in the JVM, so TLS and all other cryptography stay with the JDK.
public final class Signers {

    private static final Logger log = LoggerFactory.getLogger(Signers.class);

    /// It is null if the native library cannot be loaded. Nimbus then uses the JDK.
    private static final @Nullable Provider NATIVE = load();

    private Signers() {}

    /// Returns a thread-safe signer. Keep it, because preparing its key takes longer than a
    /// signature.
    public static JWSSigner rsa(PrivateKey key) {
        var signer = new RSASSASigner(translated(key));
        signer.getJCAContext().setProvider(NATIVE);
        return signer;
    }

    /// Like [#rsa], for a key on the curve P-256.
    public static JWSSigner p256(PrivateKey key) throws JOSEException {
        var signer = new ECDSASigner(translated(key), Curve.P_256);
        signer.getJCAContext().setProvider(NATIVE);
        return signer;
    }

    private static PrivateKey translated(PrivateKey key) {
        if (NATIVE == null) {
            return key;
        }
        try {
            return (PrivateKey)
                    KeyFactory.getInstance(key.getAlgorithm(), NATIVE).translateKey(key);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("the private key cannot be used for signing", e);
        }
    }

    private static @Nullable Provider load() {
        try {
            return Conscrypt.newProvider();
        } catch (LinkageError e) {
            log.atWarn()
                    .addKeyValue("reason", e.toString())
                    .log(
                            "native library of Conscrypt not loaded; signing more slowly with the JDK");
            return null;
        }
    }
}
