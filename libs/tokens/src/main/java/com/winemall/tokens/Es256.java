package com.winemall.tokens;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.impl.ECDSA;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jwt.JWTClaimsSet;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.util.Base64;
import org.conscrypt.Conscrypt;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Signs and verifies access tokens and receipts. It uses BoringSSL through Conscrypt, which is
/// several times faster than the JDK and needs no warm-up (ADR 77). The provider is not installed
/// in the JVM, so TLS and all other cryptography stay with the JDK.
///
/// A signature consists of the numbers r and s, and ECDSA allows two values of s for each r. Only
/// the lower one is issued and accepted here, so that a token has one spelling.
public final class Es256 {

    private static final Logger log = LoggerFactory.getLogger(Es256.class);

    private static final String ALGORITHM = "SHA256withECDSA";
    private static final int NUMBER_BYTES = 32;
    private static final BigInteger ORDER = Curve.P_256.toECParameterSpec().getOrder();
    private static final BigInteger S_MAX = ORDER.shiftRight(1);
    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

    /// It is null if the native library cannot be loaded. The JDK is used then.
    private static final @Nullable Provider NATIVE = load();

    private Es256() {}

    static Signature newSignature() throws GeneralSecurityException {
        return NATIVE == null
                ? Signature.getInstance(ALGORITHM)
                : Signature.getInstance(ALGORITHM, NATIVE);
    }

    private static BigInteger sOf(byte[] signature) {
        return new BigInteger(1, signature, NUMBER_BYTES, NUMBER_BYTES);
    }

    private static byte[] withLowerS(byte[] signature) {
        var s = sOf(signature);
        var lower = s.min(ORDER.subtract(s)).toByteArray();
        var result = new byte[signature.length];
        System.arraycopy(signature, 0, result, 0, NUMBER_BYTES);
        System.arraycopy(lower, 0, result, result.length - lower.length, lower.length);
        return result;
    }

    private static Key translated(Key key) {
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

    /// It is thread-safe. Keep it, because preparing its key takes longer than a signature.
    public static final class Signer {

        private final String header;
        private final PrivateKey key;

        /// @param key on the curve P-256
        public Signer(String keyId, PrivateKey key) {
            this(new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(keyId).build(), key);
        }

        public Signer(JWSHeader header, PrivateKey key) {
            this.header = header.toBase64URL().toString();
            this.key = (PrivateKey) translated(key);
        }

        /// Returns a JWS in its compact form.
        public String sign(JWTClaimsSet claims) {
            var content = header + "." + BASE64.encodeToString(claims.toString().getBytes(UTF_8));
            try {
                var signer = newSignature();
                signer.initSign(key);
                signer.update(content.getBytes(UTF_8));
                var signature = ECDSA.transcodeSignatureToConcat(signer.sign(), 2 * NUMBER_BYTES);
                return content + "." + BASE64.encodeToString(withLowerS(signature));
            } catch (GeneralSecurityException | JOSEException e) {
                throw new IllegalStateException("cannot sign with ES256", e);
            }
        }
    }

    /// It is thread-safe, and is kept like a [Signer].
    static final class Verifier {

        private final PublicKey key;

        Verifier(ECKey key) {
            try {
                this.key = (PublicKey) translated(key.toPublicKey());
            } catch (JOSEException e) {
                throw new IllegalArgumentException("the key cannot be used for ES256", e);
            }
        }

        boolean accepts(String content, byte[] signature) {
            try {
                ECDSA.ensureLegalSignature(signature, JWSAlgorithm.ES256);
                if (sOf(signature).compareTo(S_MAX) > 0) {
                    return false;
                }
                var verifier = newSignature();
                verifier.initVerify(key);
                verifier.update(content.getBytes(UTF_8));
                return verifier.verify(ECDSA.transcodeSignatureToDER(signature));
            } catch (JOSEException | SignatureException _) {
                return false;
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("cannot verify with ES256", e);
            }
        }
    }
}
