package com.winemall.gateway.overload;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.gateway.client.Client;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// Signs and verifies the cookie of the [WaitingRoom]. The cookie is stateless, so every gateway
/// accepts it, but only from the address that it was issued to.
final class TicketSigner {

    private static final String ALGORITHM = "HmacSHA256";
    private static final int CLAIMS_BYTES = 25;
    private static final int TOTAL_BYTES = CLAIMS_BYTES + 20;
    private static final Pattern FORMAT = Pattern.compile("[\\w-]{" + TOTAL_BYTES / 3 * 4 + "}");

    private final List<Mac> macs;

    /// @param isPass whether the visitor has been admitted
    record Claims(Ticket ticket, boolean isPass, Instant expiresAt) {}

    /// @param serviceKeys the keys. The first signs and all verify, so tickets survive a key
    ///   rotation
    TicketSigner(List<String> serviceKeys) {
        this.macs =
                serviceKeys.stream()
                        .map(it -> mac(it.getBytes(UTF_8)).doFinal("waiting-room".getBytes(UTF_8)))
                        .map(TicketSigner::mac)
                        .toList();
    }

    String sign(Claims claims, Client client) {
        var bytes =
                ByteBuffer.allocate(CLAIMS_BYTES)
                        .putLong(claims.ticket().arrivedAtMicros())
                        .putInt(claims.ticket().nonce())
                        .putInt(claims.ticket().aheadOnArrival())
                        .put((byte) (claims.isPass() ? 1 : 0))
                        .putLong(claims.expiresAt().getEpochSecond())
                        .array();
        return Base64.getUrlEncoder().encodeToString(signed(macs.getFirst(), bytes, client));
    }

    /// Returns null if the cookie is missing, forged, expired or issued to another address.
    @Nullable Claims verify(@Nullable String cookie, Client client, Instant now) {
        if (cookie == null || !FORMAT.matcher(cookie).matches()) {
            return null;
        }
        var bytes = Base64.getUrlDecoder().decode(cookie);
        if (macs.stream()
                .noneMatch(it -> MessageDigest.isEqual(signed(it, bytes, client), bytes))) {
            return null;
        }
        var in = ByteBuffer.wrap(bytes);
        var ticket = new Ticket(in.getLong(), in.getInt(), in.getInt());
        var claims = new Claims(ticket, in.get() == 1, Instant.ofEpochSecond(in.getLong()));
        return now.isBefore(claims.expiresAt()) ? claims : null;
    }

    /// Returns the claims followed by their truncated HMAC. A [Mac] is not thread-safe.
    private synchronized byte[] signed(Mac mac, byte[] claims, Client client) {
        mac.update(claims, 0, CLAIMS_BYTES);
        var signature = mac.doFinal(client.network().getBytes(UTF_8));
        var signed = Arrays.copyOf(claims, TOTAL_BYTES);
        System.arraycopy(signature, 0, signed, CLAIMS_BYTES, TOTAL_BYTES - CLAIMS_BYTES);
        return signed;
    }

    private static Mac mac(byte[] key) {
        try {
            var mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key, ALGORITHM));
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
