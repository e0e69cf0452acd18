package com.winemall.gateway.server;

import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.GATEWAY_ALREADY_ROUTED_ATTR;

import com.winemall.settings.http.Backpressure;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpScheme;
import java.net.InetAddress;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.PathContainer;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.http.server.reactive.ReactorHttpHandlerAdapter;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.http.support.Netty4HeadersAdapter;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.Connection;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;
import reactor.netty.http.server.WebsocketServerSpec;
import reactor.netty.http.websocket.WebsocketInbound;

/// The request and response passed to a [RequestFilter] or [DirectRoute]. Unlike Spring's exchange,
/// it parses lazily.
public final class NettyExchange {

    /// Longer paths are not echoed in problem documents, which keeps error responses small.
    private static final int ECHOED_PATH_MAX = 2_000;

    private final HttpServerRequest request;
    private final HttpServerResponse response;
    private final @Nullable DirectRoute directRoute;
    private final HttpHeaders headers;
    private final HttpHeaders responseHeaders;
    private final String path;
    private final String origin;
    private final ProblemWriter problems;
    private volatile LongConsumer beforeResponse = _ -> {};
    private volatile boolean hasFallenThrough;
    private volatile boolean isDelegated;

    NettyExchange(
            HttpServerRequest request,
            HttpServerResponse response,
            @Nullable DirectRoute directRoute,
            ProblemWriter problems) {
        this.request = request;
        this.response = response;
        this.directRoute = directRoute;
        this.headers = new HttpHeaders(new Netty4HeadersAdapter(request.requestHeaders()));
        this.responseHeaders =
                new HttpHeaders(new Netty4HeadersAdapter(response.responseHeaders()));
        this.path = pathOf(request);
        this.origin = originOf(request);
        this.problems = problems;
    }

    private static String originOf(HttpServerRequest request) {
        var scheme = request.scheme().equals("https") ? HttpScheme.HTTPS : HttpScheme.HTTP;
        var host = scheme + "://" + request.hostName();
        return request.hostPort() == scheme.port() ? host : host + ":" + request.hostPort();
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

    /// Returns the raw request path.
    public String path() {
        return path;
    }

    /// Returns the path for matching it with a pattern. A path with a malformed escape matches only
    /// as `/`; Spring rejects such a request before it looks for a route.
    public PathContainer parsedPath() {
        try {
            return PathContainer.parsePath(path);
        } catch (IllegalArgumentException _) {
            return PathContainer.parsePath("/");
        }
    }

    /// Returns null if the request is for Spring's routes.
    public @Nullable DirectRoute directRoute() {
        return directRoute;
    }

    /// Returns the raw query string, which may be empty.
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

    /// Returns the scheme, host and port that the client has requested, in the form of `Origin`.
    public String origin() {
        return origin;
    }

    public String url() {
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

    public HttpHeaders responseHeaders() {
        return responseHeaders;
    }

    /// Adds an action that runs just before the response begins, whichever route writes it. If the
    /// action throws `QuotaExceededException`, the request is rejected instead.
    ///
    /// @param action the callback, which receives the number of body bytes buffered until the
    ///   client reads them; zero for a streamed service response
    public void beforeResponse(LongConsumer action) {
        var earlier = beforeResponse;
        beforeResponse = earlier.andThen(action);
    }

    /// Sends the headers and the body in one write.
    ///
    /// @param body the response body, which is never modified and can be shared
    public Mono<Void> send(int status, byte[] body) {
        return Mono.defer(() -> {
            beforeResponse.accept(body.length);
            response.status(status);
            if (status == HttpStatus.NO_CONTENT.value()) {
                return response.send();
            }
            responseHeaders.setContentLength(body.length);
            return response.sendObject(Unpooled.wrappedBuffer(body)).then();
        });
    }

    boolean hasResponded() {
        return response.hasSentHeaders();
    }

    /// Lets Spring respond.
    Mono<Void> delegateTo(HttpHandler spring) {
        return new ReactorHttpHandlerAdapter((parsed, out) -> delegateTo(spring, parsed, out))
                .apply(request, response);
    }

    /// Spring parses the host and target again. A different path would bypass the filters, which
    /// checked the original one.
    private Mono<Void> delegateTo(
            HttpHandler spring, ServerHttpRequest parsed, ServerHttpResponse out) {
        if (!path.equals(parsed.getURI().getRawPath())) {
            return reject(GatewayProblem.INVALID_REQUEST, "The request target is ambiguous");
        }
        isDelegated = true;
        out.beforeCommit(
                () -> Mono.fromRunnable(() -> beforeResponse.accept(bytesHeld(parsed, out))));
        return spring.handle(parsed, new UnpooledResponse(out));
    }

    private static long bytesHeld(ServerHttpRequest parsed, ServerHttpResponse out) {
        return Boolean.TRUE.equals(parsed.getAttributes().get(GATEWAY_ALREADY_ROUTED_ATTR))
                ? 0
                : Math.max(0, out.getHeaders().getContentLength());
    }

    boolean isDelegated() {
        return isDelegated;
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

    /// Leaves the request of a [DirectRoute] to Spring's routes, instead of responding.
    public Mono<Void> fallThrough() {
        return Mono.fromRunnable(() -> hasFallenThrough = true);
    }

    boolean hasFallenThrough() {
        return hasFallenThrough;
    }

    /// Responds with a problem document.
    public Mono<Void> reject(GatewayProblem problem, String detail) {
        ProblemWriter.describe(problem, responseHeaders);
        var instance = path.length() > ECHOED_PATH_MAX ? "/" : path;
        return send(problem.status(), problems.rejection(problem, detail, instance, address()));
    }

    public Mono<Void> tooManyRequests(Duration wait) {
        responseHeaders.set(HttpHeaders.RETRY_AFTER, ProblemWriter.seconds(wait));
        return reject(GatewayProblem.TOO_MANY_REQUESTS, "Try again later");
    }

    /// Responds with a deliberate 503. For a failure, use [#unavailable].
    public Mono<Void> overloaded() {
        responseHeaders.setAll(Backpressure.HEADERS);
        return unavailable();
    }

    public Mono<Void> unavailable() {
        responseHeaders.set(
                HttpHeaders.RETRY_AFTER, ProblemWriter.seconds(ProblemWriter.RETRY_AFTER));
        return reject(GatewayProblem.SERVICE_UNAVAILABLE, "Try again in a few seconds");
    }
}
