package com.winemall.starter.secret;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import org.conscrypt.Conscrypt;
import org.junit.jupiter.api.Test;

class SignersTest {

    @Test
    void the_jdk_verifies_a_native_rsa_signature() throws JOSEException {
        var key = new RSAKeyGenerator(2048).generate();

        assertNativeAndValid(
                JWSAlgorithm.RS256, Signers.rsa(key.toPrivateKey()), new RSASSAVerifier(key));
    }

    @Test
    void the_jdk_verifies_a_native_signature_on_p256() throws JOSEException {
        var key = new ECKeyGenerator(Curve.P_256).generate();

        assertNativeAndValid(
                JWSAlgorithm.ES256, Signers.p256(key.toPrivateKey()), new ECDSAVerifier(key));
    }

    private static void assertNativeAndValid(
            JWSAlgorithm algorithm, JWSSigner signer, JWSVerifier verifier) throws JOSEException {
        var token = new SignedJWT(new JWSHeader(algorithm), new JWTClaimsSet.Builder().build());
        token.sign(signer);

        assertThat(token.verify(verifier)).isTrue();
        assertThat(signer.getJCAContext().getProvider() != null).isEqualTo(Conscrypt.isAvailable());
    }
}
