package com.winemall.local.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.io.CloseMode;
import org.jspecify.annotations.Nullable;

/// The requests of one browser, with its cookies, on one connection. The JDK's HTTP client would
/// take more CPU than the mall does, on the machine that is measured.
final class PageRequests {

    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    /// A browser notices at once that the gateway has closed an idle connection. This class has no
    /// thread for that, and checks at this interval.
    private static final Duration STALE_CHECK_INTERVAL = Duration.ofSeconds(15);

    /// The cookies that the gateway reads on every path.
    private static final Set<String> SITE_WIDE = Set.of("access", "session", "waiting-room");

    private final Network network;
    private final Consumer<String> recorder;
    private final Map<String, String> cookies = new LinkedHashMap<>();
    private @Nullable DefaultBHttpClientConnection connection;
    private long seenOpenAt;

    /// @param recorder a listener for each request's method and path
    PageRequests(Network network, Consumer<String> recorder) {
        this.network = network;
        this.recorder = recorder;
    }

    void setCookie(String name, String value) {
        cookies.put(name, value);
    }

    /// The header `Cookie` for this path.
    String cookies(String path) {
        return cookies.entrySet().stream()
                .filter(it -> path.startsWith("/api/session") || SITE_WIDE.contains(it.getKey()))
                .map(it -> it.getKey() + "=" + it.getValue())
                .collect(Collectors.joining("; "));
    }

    /// Like a browser, it uses a new connection if the one that it has kept turns out to be closed.
    ///
    /// @param body the JSON body; null for none
    /// @return a response with status 0 if the shop cannot be reached
    Response send(String method, String path, @Nullable String body, Map<String, String> headers) {
        recorder.accept(method + " " + path);
        boolean isReused = connection != null;
        var response = sendOnce(method, path, body, headers);
        return response.status() == 0 && isReused
                ? sendOnce(method, path, body, headers)
                : response;
    }

    private Response sendOnce(
            String method, String path, @Nullable String body, Map<String, String> headers) {
        var request = new BasicClassicHttpRequest(method, path);
        request.addHeader("Host", network.host());
        request.addHeader(
                "Accept",
                path.startsWith("/api/") || path.startsWith("/assets/") ? "*/*" : "text/html,*/*");
        request.addHeader("Accept-Encoding", "gzip, deflate, br, zstd");
        request.addHeader("Accept-Language", "en-GB");
        request.addHeader("Sec-Fetch-Site", "same-origin");
        request.addHeader("Cookie", cookies(path));
        headers.forEach(request::addHeader);
        if (body != null) {
            var bytes = body.getBytes(UTF_8);
            request.addHeader("Content-Type", "application/json");
            request.addHeader("Content-Length", bytes.length);
            request.setEntity(new ByteArrayEntity(bytes, ContentType.APPLICATION_JSON));
        }
        try {
            return exchange(request);
        } catch (IOException | HttpException _) {
            close();
            return new Response(0, 0, 0, false, new byte[0]);
        }
    }

    private Response exchange(BasicClassicHttpRequest request) throws IOException, HttpException {
        var open = connection == null ? connect() : connection;
        open.sendRequestHeader(request);
        open.sendRequestEntity(request);
        open.flush();
        var response = open.receiveResponseHeader();
        var body = new byte[0];
        if (response.getCode() != 204) {
            open.receiveResponseEntity(response);
            body = EntityUtils.toByteArray(response.getEntity());
        }
        for (var cookie : response.getHeaders("Set-Cookie")) {
            var fields = cookie.getValue().split("[=;]", 3);
            cookies.put(fields[0], fields[1]);
        }
        seenOpenAt = System.currentTimeMillis();
        var retryAfter = response.getFirstHeader("Retry-After");
        var refresh = response.getFirstHeader("Refresh");
        return new Response(
                response.getCode(),
                retryAfter == null ? 0 : Integer.parseInt(retryAfter.getValue()),
                refresh == null ? 0 : Integer.parseInt(refresh.getValue().split(";", 2)[0]),
                response.containsHeader("Content-Encoding"),
                body);
    }

    private DefaultBHttpClientConnection connect() throws IOException {
        var socket = network.connect();
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        var opened =
                new DefaultBHttpClientConnection(Http1Config.custom().setBufferSize(2048).build());
        opened.bind(socket);
        connection = opened;
        return opened;
    }

    /// When [#closeIfEnded] is due, in milliseconds since 1970.
    long nextCheckAt() {
        return connection == null ? Long.MAX_VALUE : seenOpenAt + STALE_CHECK_INTERVAL.toMillis();
    }

    void closeIfEnded() {
        try {
            if (connection != null && !connection.isStale()) {
                seenOpenAt = System.currentTimeMillis();
            } else {
                close();
            }
        } catch (IOException _) {
            close();
        }
    }

    void close() {
        if (connection != null) {
            connection.close(CloseMode.GRACEFUL);
            connection = null;
        }
    }

    /// @param retryAfter the `Retry-After` header in seconds; 0 if absent
    /// @param refresh the `Refresh` header in seconds; 0 if absent
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Response(int status, int retryAfter, int refresh, boolean isCompressed, byte[] body) {

        /// Whether a page sends the request again.
        boolean isTemporary() {
            return status == 0 || status == 429 || status >= 502;
        }

        String text() {
            if (!isCompressed) {
                return new String(body, UTF_8);
            }
            try (var plain = new GZIPInputStream(new ByteArrayInputStream(body))) {
                return new String(plain.readAllBytes(), UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
