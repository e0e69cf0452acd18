package com.winemall.tokens;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Provider;
import org.conscrypt.Conscrypt;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// ES256 signing and verification of JWTs and receipts with Nimbus. It uses BoringSSL through
/// Conscrypt, which is several times faster than the JDK and needs no warm-up (ADR 51). The
/// provider is not installed in the JVM, so TLS and all other cryptography stay with the JDK.
public final class Es256 {

    private static final Logger log = LoggerFactory.getLogger(Es256.class);

    /// Null if the native library cannot be loaded, in which case the JDK provider is the fallback.
    static final @Nullable Provider NATIVE = load();

    private Es256() {}

    /// Converts a key for the provider, which would otherwise do that for each signature.
    static Key prepared(Key key) {
        try {
            return NATIVE == null ? key : KeyFactory.getInstance("EC", NATIVE).translateKey(key);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("the key cannot be used for ES256", e);
        }
    }

    private static @Nullable Provider load() {
        try {
            return Conscrypt.newProvider();
        } catch (LinkageError e) {
            log.atWarn()
                    .addKeyValue("reason", e.toString())
                    .log("native library of Conscrypt not loaded; using the slower JDK");
            return null;
        }
    }

    /// Reuses the verifier of the last key. Nimbus would create one for each token, and check each
    /// time that the key is on its curve.
    static final class Verifiers extends DefaultJWSVerifierFactory {

        private volatile @Nullable ForKey last;

        Verifiers() {
            getJCAContext().setProvider(NATIVE);
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // `equals` would call the native library
        public JWSVerifier createJWSVerifier(JWSHeader header, Key key) throws JOSEException {
            var cached = last;
            if (cached == null || cached.key() != key) {
                cached = new ForKey(key, super.createJWSVerifier(header, key));
                last = cached;
            }
            return cached.verifier();
        }

        private record ForKey(Key key, JWSVerifier verifier) {}
    }

    /// A thread-safe signer. Reuse it, because preparing the key takes longer than signing.
    public static final class Signer {

        private final JWSHeader header;
        private final ECDSASigner signer;

        /// @param key a P-256 private key
        public Signer(String keyId, PrivateKey key) {
            this(new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(keyId).build(), key);
        }

        public Signer(JWSHeader header, PrivateKey key) {
            this.header = header;
            try {
                this.signer = new ECDSASigner((PrivateKey) prepared(key), Curve.P_256);
            } catch (JOSEException e) {
                throw new IllegalArgumentException("the key cannot be used for ES256", e);
            }
            signer.getJCAContext().setProvider(NATIVE);
        }

        /// Returns a JWS in compact serialisation.
        public String sign(JWTClaimsSet claims) {
            var jws = new SignedJWT(header, claims);
            try {
                jws.sign(signer);
            } catch (JOSEException e) {
                throw new IllegalStateException("cannot sign with ES256", e);
            }
            return jws.serialize();
        }
    }
}
