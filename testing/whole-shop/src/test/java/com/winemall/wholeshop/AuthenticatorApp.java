package com.winemall.wholeshop;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Instant;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// The second factor of a login (RFC 6238).
public final class AuthenticatorApp {

    private static final String BASE_32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    private static final int SECRET_BYTES = 20;

    private AuthenticatorApp() {}

    /// Computes the code that the app shows now.
    public static String codeFor(String secret) throws GeneralSecurityException {
        // The leading 1 keeps the zeros with which a secret may begin.
        var number = BigInteger.ONE;
        for (char digit : secret.toCharArray()) {
            number = number.shiftLeft(5).add(BigInteger.valueOf(BASE_32.indexOf(digit)));
        }
        var mac = Mac.getInstance("HmacSHA1");
        mac.init(new SecretKeySpec(number.toByteArray(), 1, SECRET_BYTES, "HmacSHA1"));
        long step = Instant.now().getEpochSecond() / 30;
        var hash = mac.doFinal(ByteBuffer.allocate(Long.BYTES).putLong(step).array());
        int code = ByteBuffer.wrap(hash).getInt(hash[hash.length - 1] & 0xf) & Integer.MAX_VALUE;
        return "%06d".formatted(code % 1_000_000);
    }
}
