package com.winemall.simulators.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.time.Clock;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.springframework.http.HttpEntity;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import tools.jackson.databind.json.JsonMapper;

/// Posts webhooks to one address of the mall, signed as Standard Webhooks says.
public final class SignedCallbackClient {

    private static final String ALGORITHM = "HmacSHA256";
    private static final String SECRET_PREFIX = "whsec_";

    private final CallbackClient mall;
    private final String secret;
    private final JsonMapper json;
    private final Clock clock;

    /// @param secret the signing secret: `whsec_` and a Base64 key
    public SignedCallbackClient(CallbackClient mall, String secret, JsonMapper json, Clock clock) {
        this.mall = mall;
        this.secret = secret;
        this.json = json;
        this.clock = clock;
    }

    /// Returns when the message was accepted or rejected, or after the last retry.
    ///
    /// @param id the same whenever this message is resent
    /// @return whether it was accepted
    public boolean post(String id, Object message) {
        return mall.post(() -> signed(id, json.writeValueAsBytes(message)));
    }

    private HttpEntity<byte[]> signed(String id, byte[] body) {
        long timestamp = clock.instant().getEpochSecond();
        var headers = new HttpHeaders();
        headers.setContentType(MediaType.APPLICATION_JSON);
        headers.set("webhook-id", id);
        headers.set("webhook-timestamp", Long.toString(timestamp));
        headers.set("webhook-signature", signature(secret, id, timestamp, body));
        return new HttpEntity<>(body, headers);
    }

    public static String signature(String secret, String id, long timestamp, byte[] body) {
        try {
            var mac = Mac.getInstance(ALGORITHM);
            var key = Base64.getDecoder().decode(secret.substring(SECRET_PREFIX.length()));
            mac.init(new SecretKeySpec(key, ALGORITHM));
            mac.update((id + "." + timestamp + ".").getBytes(UTF_8));
            return "v1," + Base64.getEncoder().encodeToString(mac.doFinal(body));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
