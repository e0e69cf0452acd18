package com.winemall.order.sales.ballot.drand;

import com.winemall.order.sales.core.sale.Beacon;
import com.winemall.starter.secret.Sha256;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import supranational.blst.BLST_ERROR;
import supranational.blst.P1_Affine;
import supranational.blst.P2_Affine;

/// Verifies BLS signatures with blst. Its native library is loaded by the first call, so a shop
/// without ballots never loads it.
final class RoundSignatureVerifier {

    private static final String DOMAIN = "BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_";
    private static final HexFormat HEX = HexFormat.of();

    /// Only the compressed form counts, because the randomness is the hash of these bytes.
    private static final int SIGNATURE_BYTES = 48;

    private RoundSignatureVerifier() {}

    /// @throws IllegalArgumentException if this is not the chain's signature of the round
    static Beacon.Value verify(Beacon.Round round, String signature) {
        var bytes = HEX.parseHex(signature);
        if (bytes.length != SIGNATURE_BYTES || !isSigned(round, bytes)) {
            throw new IllegalArgumentException("The signature is not the one of this round");
        }
        return new Beacon.Value(
                round.round(), HEX.formatHex(Sha256.of(bytes)), HEX.formatHex(bytes));
    }

    private static boolean isSigned(Beacon.Round round, byte[] signature) {
        var message = Sha256.of(ByteBuffer.allocate(Long.BYTES).putLong(round.round()).array());
        try {
            var key = new P2_Affine(HEX.parseHex(round.publicKey()));
            return BLST_ERROR.BLST_SUCCESS.equals(
                    new P1_Affine(signature).core_verify(key, true, message, DOMAIN));
        } catch (RuntimeException e) {
            // blst has no exception type of its own.
            throw new IllegalArgumentException("The signature or the key is not on the curve", e);
        } catch (LinkageError e) {
            throw new IllegalStateException(
                    "blst could not be loaded; it needs glibc and an executable java.io.tmpdir", e);
        }
    }
}
