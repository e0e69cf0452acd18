package com.winemall.gateway.entries;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.gateway.authentication.AccessToken;
import com.winemall.tokens.RehearsalToken;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequest;

/// An entry as a crowd sends it, in the form that order-service takes in batches.
///
/// @param token not verified
/// @param key the header `Idempotency-Key`
/// @param ticket the header `Queue-Ticket`
/// @param rehearsal whether it comes from this instance's [Rehearsal]
record Entry(
        UUID eventId,
        String token,
        int quantity,
        @Nullable String key,
        @Nullable String ticket,
        boolean rehearsal) {

    /// With these limits, a batch fits the largest body that a service takes.
    private static final int TOKEN_LENGTH_MAX = 1_200;

    private static final Pattern HEADER = Pattern.compile("[\\w.:-]{1,128}");
    private static final Pattern PATH =
            Pattern.compile("/api/events/([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})/entries");
    private static final Pattern BODY =
            Pattern.compile("\\{\\s*(?:\"quantity\"\\s*:\\s*([1-9]\\d{0,3})\\s*)?}");

    /// Empty for any other request. It may be right all the same; order-service judges it alone.
    static Optional<Entry> of(ServerHttpRequest request, byte[] body, RehearsalToken rehearsal) {
        var headers = request.getHeaders();
        var path = PATH.matcher(request.getURI().getRawPath());
        var json = BODY.matcher(body.length == 0 ? "{}" : new String(body, UTF_8));
        var token = AccessToken.of(request);
        var key = headers.getFirst("Idempotency-Key");
        var ticket = headers.getFirst("Queue-Ticket");
        if (token == null
                || token.length() > TOKEN_LENGTH_MAX
                || !path.matches()
                || !json.matches()
                || (body.length > 0 && !isJson(headers))
                || !isPlain(key)
                || !isPlain(ticket)) {
            return Optional.empty();
        }
        int quantity = json.group(1) == null ? 1 : Integer.parseInt(json.group(1));
        return Optional.of(
                new Entry(
                        UUID.fromString(path.group(1)),
                        token,
                        quantity,
                        key,
                        ticket,
                        rehearsal.is(token)));
    }

    private static boolean isJson(HttpHeaders headers) {
        var type = headers.getFirst(HttpHeaders.CONTENT_TYPE);
        return type != null
                && (type.equals(MediaType.APPLICATION_JSON_VALUE)
                        || type.startsWith(MediaType.APPLICATION_JSON_VALUE + ";"));
    }

    private static boolean isPlain(@Nullable String header) {
        return header == null || HEADER.matcher(header).matches();
    }

    /// Without the token.
    @Override
    public String toString() {
        return "Entry[" + eventId + "]";
    }
}
