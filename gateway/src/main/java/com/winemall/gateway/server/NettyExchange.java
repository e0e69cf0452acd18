package com.winemall.gateway.server;

import com.winemall.gateway.authentication.AccessCookie;
import com.winemall.gateway.authentication.BearerToken;
import com.winemall.gateway.problem.GatewayProblem;
import com.winemall.gateway.problem.ProblemWriter;
import com.winemall.gateway.ratelimit.RateLimiter.Client;
import io.netty.buffer.Unpooled;
import java.net.InetAddress;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.support.Netty4HeadersAdapter;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.Connection;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;
import reactor.netty.http.server.WebsocketServerSpec;
import reactor.netty.http.websocket.WebsocketInbound;

/// The request and the response of a [DirectRoute].
public final class NettyExchange {

    private final HttpServerRequest request;
    private final HttpServerResponse response;
    private final HttpHeaders headers;
    private final HttpHeaders responseHeaders;
    private final String origin;
    private final ProblemWriter problems;
    private final OpenRequests open;
    private volatile boolean isPassedOn;

    NettyExchange(
            HttpServerRequest request,
            HttpServerResponse response,
            String origin,
            ProblemWriter problems,
            OpenRequests open) {
        this.request = request;
        this.response = response;
        this.headers = new HttpHeaders(new Netty4HeadersAdapter(request.requestHeaders()));
        this.responseHeaders =
                new HttpHeaders(new Netty4HeadersAdapter(response.responseHeaders()));
        this.origin = origin;
        this.problems = problems;
        this.open = open;
    }

    static String pathOf(HttpServerRequest request) {
        var target = request.uri();
        int query = target.indexOf('?');
        var path = query < 0 ? target : target.substring(0, query);
        // A request line may have an absolute URL (RFC 9112).
        return path.startsWith("/") ? path : path.replaceFirst("^https?://[^/]*", "");
    }

    public HttpMethod method() {
        return HttpMethod.valueOf(request.method().name());
    }

    /// Returns the path as the client has written it.
    public String path() {
        return pathOf(request);
    }

    /// Returns the query as the client has written it, or an empty string.
    public String query() {
        int start = request.uri().indexOf('?');
        return start < 0 ? "" : request.uri().substring(start + 1);
    }

    public HttpHeaders headers() {
        return headers;
    }

    @SuppressWarnings("CollectionUndefinedEquality") // the keys are strings
    public @Nullable String cookie(String name) {
        var cookies = request.allCookies().get(name);
        return cookies == null ? null : cookies.getFirst().value();
    }

    /// Returns the scheme, host and port that the client has called, in the form of `Origin`.
    public String origin() {
        return origin;
    }

    String url() {
        return origin + request.uri();
    }

    public boolean isHttps() {
        return origin.startsWith("https:");
    }

    /// Returns the client's address, also behind a trusted proxy.
    public InetAddress address() {
        var client = request.remoteAddress();
        return client == null ? InetAddress.getLoopbackAddress() : client.getAddress();
    }

    /// Whether the cookies of this request may be used; see [AccessCookie].
    public boolean isSameOrigin() {
        return AccessCookie.isSameOrigin(
                method(), headers, origin.substring(origin.indexOf("//") + 2));
    }

    /// Returns the access token in the cookie, which is not verified yet.
    public @Nullable String accessCookie() {
        return cookie(AccessCookie.name(isHttps()));
    }

    /// Returns the access token in the headers, which is not verified yet.
    public @Nullable String bearerToken() {
        return BearerToken.of(headers);
    }

    public HttpHeaders responseHeaders() {
        return responseHeaders;
    }

    /// Sends the headers and the body in one write.
    ///
    /// @param body is not changed, so many responses can share it
    public Mono<Void> send(int status, byte[] body) {
        return open.whileSending(
                new Client(null, address()),
                body.length,
                () -> {
                    response.status(status);
                    if (status == HttpStatus.NO_CONTENT.value()) {
                        return response.send();
                    }
                    responseHeaders.setContentLength(body.length);
                    return response.sendObject(Unpooled.wrappedBuffer(body)).then();
                });
    }

    /// Accepts a WebSocket. The result completes with the handshake.
    public Mono<Void> upgrade(
            WebsocketServerSpec spec, Function<WebsocketInbound, Mono<Void>> serve) {
        // The upgrade runs as a separate task on the event loop, so that Reactor Netty 1.3.9 reads
        // the end of the request first. Only then does it cancel its request timeout, which would
        // otherwise close the WebSocket.
        var eventLoop = Schedulers.fromExecutor(((Connection) response).channel().eventLoop());
        return Mono.defer(() ->
                        response.status(HttpStatus.SWITCHING_PROTOCOLS.value())
                                .sendWebsocket((in, _) -> serve.apply(in), spec))
                .subscribeOn(eventLoop);
    }

    /// Leaves the request to Spring's filters and routes, instead of responding.
    public Mono<Void> passOn() {
        return Mono.fromRunnable(() -> isPassedOn = true);
    }

    boolean isPassedOn() {
        return isPassedOn;
    }

    /// Responds with a problem document.
    public Mono<Void> refuse(GatewayProblem problem, String detail) {
        ProblemWriter.describe(problem, responseHeaders);
        return send(problem.status(), problems.refusal(problem, detail, path(), address()));
    }

    public Mono<Void> tooManyRequests(Duration wait) {
        responseHeaders.set(HttpHeaders.RETRY_AFTER, ProblemWriter.seconds(wait));
        return refuse(GatewayProblem.TOO_MANY_REQUESTS, "Try again later");
    }

    public Mono<Void> unavailable() {
        responseHeaders.set(
                HttpHeaders.RETRY_AFTER, ProblemWriter.seconds(ProblemWriter.RETRY_AFTER));
        return refuse(GatewayProblem.SERVICE_UNAVAILABLE, "Try again in a few seconds");
    }
}
