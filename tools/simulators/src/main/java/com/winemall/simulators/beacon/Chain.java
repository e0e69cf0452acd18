package com.winemall.simulators.beacon;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import supranational.blst.P1;
import supranational.blst.P2;
import supranational.blst.SecretKey;

/// A chain with the scheme and the times of drand's quicknet. Its key comes from its name, so its
/// rounds are the same after a restart, and are no secret before their time.
final class Chain {

    /// drand's hash of the [#description]. order-service's profile `local` has it, too.
    static final String HASH = "7f0cd9617fb6f96a6ae4a31be9423b6745eaf151a5de1df2d72b76b323efd237";

    private static final String NAME = "simulator";
    private static final long GENESIS_SECOND = 1_692_803_367;
    private static final int PERIOD_SECONDS = 3;
    private static final String DOMAIN = "BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_";
    private static final HexFormat HEX = HexFormat.of();

    record Round(long round, String randomness, String signature) {}

    private Chain() {}

    static Map<String, Object> description() {
        return Map.of(
                "public_key",
                HEX.formatHex(new P2(key()).compress()),
                "period",
                PERIOD_SECONDS,
                "genesis_time",
                GENESIS_SECOND,
                "hash",
                HASH,
                "groupHash",
                "00".repeat(32),
                "schemeID",
                "bls-unchained-g1-rfc9380",
                "metadata",
                Map.of("beaconID", NAME));
    }

    static long latestAt(Instant time) {
        return (time.getEpochSecond() - GENESIS_SECOND) / PERIOD_SECONDS + 1;
    }

    static Round round(long number) {
        var message = sha256(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
        var signature = new P1().hash_to(message, DOMAIN).sign_with(key()).compress();
        return new Round(number, HEX.formatHex(sha256(signature)), HEX.formatHex(signature));
    }

    /// Derives the key for each request, so that the start does not load blst's native library.
    private static SecretKey key() {
        var key = new SecretKey();
        key.keygen(sha256(NAME.getBytes(UTF_8)));
        return key;
    }

    private static byte[] sha256(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
