package com.winemall.gateway;

import com.winemall.embedded.FreePorts;
import com.winemall.settings.http.Backpressure;
import com.winemall.settings.installation.ServiceKeys;
import com.winemall.test.TestTokens;
import com.winemall.tokens.Revocation;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableChannel;
import reactor.netty.DisposableServer;
import reactor.netty.NettyOutbound;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A service that responds with its name and the request that it received. Test headers change its
/// behaviour. It can be stopped, and started again on the same port.
final class FakeService {

    /// Responds with this status.
    static final String STATUS = "X-Test-Status";

    /// Marks the response as backpressure if this is `true`.
    static final String SHED = "X-Test-Shed";

    /// Responds after this number of milliseconds.
    static final String DELAY = "X-Test-Delay";

    /// The named service never responds.
    static final String HANG = "X-Test-Hang";

    /// Adds this number of characters to the response.
    static final String PADDING = "X-Test-Padding";

    /// Announces a longer body than it sends.
    static final String STUCK = "X-Test-Stuck";

    /// Closes the connection without a response, once for each value.
    static final String DROP = "X-Test-Drop";

    private static final JsonMapper JSON = new JsonMapper();

    private final String name;
    private final int port = FreePorts.next();
    private final Map<String, Integer> seen = new ConcurrentHashMap<>();
    private final Set<String> dropped = ConcurrentHashMap.newKeySet();
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final FakeFeed feed = new FakeFeed();
    private final List<Revocation> revocations = new CopyOnWriteArrayList<>();
    private final Map<String, Function<JsonNode, Publisher<?>>> scripted =
            new ConcurrentHashMap<>();
    private volatile @Nullable JsonNode settings;

    private @Nullable DisposableServer server;

    FakeService(String name) {
        this.name = name;
        start();
    }

    String name() {
        return name;
    }

    URI address() {
        return URI.create("http://127.0.0.1:" + port);
    }

    /// Number of requests with this value of [#DROP].
    int seen(String drop) {
        return seen.getOrDefault(drop, 0);
    }

    /// As order-service.
    FakeFeed feed() {
        return feed;
    }

    /// As user-service: revokes the tokens that [Tokens] makes for this customer.
    void revoke(String customer) {
        revocations.add(new Revocation(customer, 1, List.of()));
    }

    /// Sets this service's read model of the shop's settings.
    void storeSettings(JsonNode saved) {
        settings = saved;
    }

    /// Responds to this path with JSON instead.
    ///
    /// @param response is given the request's body. Each item of a `Flux` is sent as a line.
    void script(String path, Function<JsonNode, Publisher<?>> response) {
        scripted.put(path, response);
    }

    void clearScripts() {
        scripted.clear();
    }

    /// Also closes its connections.
    void stop() {
        if (server != null) {
            connections.close().awaitUninterruptibly();
            server.disposeNow(Duration.ofSeconds(3));
            server = null;
        }
    }

    void start() {
        if (server == null) {
            server =
                    HttpServer.create()
                            .channelGroup(connections)
                            .host("127.0.0.1")
                            .port(port)
                            .route(routes ->
                                    routes.route(FakeService::lacksKey, (_, it) -> it.status(401))
                                            .get("/.well-known/jwks.json", this::keys)
                                            .get("/v3/api-docs", this::document)
                                            .get("/actuator/prometheus", this::secret)
                                            .get("/revocations", this::revocations)
                                            .get("/shop-settings", this::settings)
                                            .ws("/live-feed", feed::serve)
                                            .route(_ -> true, this::respond))
                            .bindNow();
        }
    }

    private static boolean lacksKey(HttpServerRequest request) {
        return Stream.of("/batches/", "/live-feed", "/revocations", "/shop-")
                        .anyMatch(request.uri()::startsWith)
                && !TestTokens.SERVICE_KEY.equals(request.requestHeaders().get(ServiceKeys.HEADER));
    }

    private Publisher<Void> keys(HttpServerRequest request, HttpServerResponse response) {
        return response.sendString(Mono.just(Tokens.publishedKeys()));
    }

    private Publisher<Void> document(HttpServerRequest request, HttpServerResponse response) {
        var document = JSON.writeValueAsString(Map.of("openapi", "3.1.0", "of", name));
        return response.header("Content-Type", "application/json").sendString(Mono.just(document));
    }

    private Publisher<Void> secret(HttpServerRequest request, HttpServerResponse response) {
        return response.sendString(Mono.just("the service's own affairs"));
    }

    private Publisher<Void> settings(HttpServerRequest request, HttpServerResponse response) {
        var saved = settings;
        long after =
                Long.parseLong(
                        new QueryStringDecoder(request.uri()).parameters().get("after").getFirst());
        return saved == null || saved.get("version").asLong() <= after
                ? response.status(204).send()
                : response.sendByteArray(Mono.just(JSON.writeValueAsBytes(saved)));
    }

    private Publisher<Void> revocations(HttpServerRequest request, HttpServerResponse response) {
        return response.sendString(Mono.just(JSON.writeValueAsString(revocations)));
    }

    private Publisher<Void> respond(HttpServerRequest request, HttpServerResponse response) {
        var script = scripted.get(request.uri());
        if (script != null) {
            return request.receive()
                    .aggregate()
                    .asString()
                    .defaultIfEmpty("")
                    .map(JSON::readTree)
                    .map(script)
                    .flatMap(body -> send(body, response).then());
        }
        var drop = request.requestHeaders().get(DROP);
        if (drop != null) {
            seen.merge(drop, 1, Integer::sum);
            if (dropped.add(drop)) {
                return Mono.fromRunnable(() -> response.withConnection(DisposableChannel::dispose));
            }
        }
        if (request.requestHeaders().contains(HANG, name, false)) {
            return Mono.never();
        }
        if (request.requestHeaders().contains(STUCK)) {
            return response.header("Content-Length", "100").sendString(Mono.just("half an"));
        }
        return request.receive()
                .aggregate()
                .asString()
                .defaultIfEmpty("")
                .delayElement(Duration.ofMillis(number(request, DELAY)))
                .flatMap(body -> Mono.from(echo(request, response, body)));
    }

    private static NettyOutbound send(Publisher<?> body, HttpServerResponse response) {
        return response.sendString(
                body instanceof Flux<?> lines
                        ? lines.map(it -> JSON.writeValueAsString(it) + "\n")
                        : Mono.from(body).map(JSON::writeValueAsString));
    }

    private Publisher<Void> echo(
            HttpServerRequest request, HttpServerResponse response, String body) {
        var headers = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        request.requestHeaders().forEach(header -> headers.put(header.getKey(), header.getValue()));
        var echo =
                Map.of(
                        "service", name,
                        "method", request.method().name(),
                        "uri", request.uri(),
                        "headers", headers,
                        "length", body.length(),
                        "padding", "x".repeat(number(request, PADDING)));
        var document = JSON.writeValueAsString(echo).getBytes(StandardCharsets.UTF_8);
        if (request.requestHeaders().contains(SHED, "true", false)) {
            Backpressure.HEADERS.forEach(response::header);
        }
        return response.status(Integer.parseInt(request.requestHeaders().get(STATUS, "200")))
                .header("Content-Type", "application/json")
                .header("Content-Length", Integer.toString(document.length))
                .header("Cache-Control", "private, max-age=7")
                .header("Server", "FakeService/1.0")
                .header("X-Powered-By", "coffee")
                .header("X-Frame-Options", "SAMEORIGIN")
                .sendByteArray(Mono.just(document));
    }

    private static int number(HttpServerRequest request, String header) {
        return Integer.parseInt(request.requestHeaders().get(header, "0"));
    }
}
