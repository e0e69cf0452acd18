package com.winemall.gateway.routing;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.settings.installation.ServiceKeys;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import jakarta.annotation.PreDestroy;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.springframework.core.ResolvableType;
import org.springframework.core.codec.StringDecoder;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.ByteBufFlux;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.client.HttpClientResponse;
import reactor.netty.resources.LoopResources;

/// The non-blocking HTTP client for the gateway's own requests to services, as opposed to proxied
/// ones.
@Component
public class ServiceClient {

    private static final String LINES_OR_JSON = "application/x-ndjson, application/json";

    /// A dedicated event loop. On the web server's loops, entry batches would queue behind all
    /// client traffic in both directions.
    private final LoopResources batchLoop = LoopResources.create("batches", 1, true);

    private final StringDecoder lineDecoder = StringDecoder.allMimeTypes(List.of("\n"), true);
    private final LoadBalancer loadBalancer;
    private final HttpClient http;
    private final ServiceTimeoutPolicy timeouts;
    private final ServiceKeys keys;

    ServiceClient(
            LoadBalancer loadBalancer,
            HttpClient http,
            ServiceTimeoutPolicy timeouts,
            ServiceKeys keys) {
        this.loadBalancer = loadBalancer;
        this.http = http;
        this.timeouts = timeouts;
        this.keys = keys;
        // Like other service responses, a line has no size limit.
        lineDecoder.setMaxInMemorySize(-1);
    }

    /// Fails if no instance responds within the timeout of the upstream's profile.
    public Mono<Response> get(Upstream upstream, String path, Map<String, String> headers) {
        return call(upstream, HttpMethod.GET, path, headers, Mono.empty());
    }

    /// Like [#get].
    ///
    /// @param body the JSON request body
    public Mono<Response> post(
            Upstream upstream, String path, Map<String, String> headers, byte[] body) {
        return call(
                upstream,
                HttpMethod.POST,
                path,
                headers,
                Mono.just(body).map(Unpooled::wrappedBuffer));
    }

    /// Like [#post], for a streamed NDJSON response. Each line is a separate response with the full
    /// timeout. The circuit breaker sees only the first.
    ///
    /// @return a result that completes on the first line, and replays all lines to each subscriber
    public Mono<Flux<Response>> postForLines(Upstream upstream, String path, byte[] body) {
        var client = client(Map.of(HttpHeaders.ACCEPT, LINES_OR_JSON)).runOn(batchLoop);
        return loadBalancer.call(
                upstream,
                address -> {
                    var lines =
                            client.post()
                                    .uri(URI.create(address + path))
                                    .send(Mono.just(body).map(Unpooled::wrappedBuffer))
                                    .response(this::linesOf)
                                    .timeout(timeouts.of(upstream.profile()))
                                    .cache();
                    return lines.next().thenReturn(lines);
                });
    }

    private Flux<Response> linesOf(HttpClientResponse response, ByteBufFlux content) {
        return lineDecoder
                .decode(
                        content.asByteArray().map(DefaultDataBufferFactory.sharedInstance::wrap),
                        ResolvableType.NONE,
                        null,
                        null)
                .defaultIfEmpty("")
                .map(line -> new Response(response.status().code(), line));
    }

    private HttpClient client(Map<String, String> headers) {
        return http.headers(sent -> {
            sent.set(HttpHeaderNames.ACCEPT, HttpHeaderValues.APPLICATION_JSON);
            sent.set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.APPLICATION_JSON);
            headers.forEach(sent::set);
            sent.set(ServiceKeys.HEADER, keys.sent());
        });
    }

    private Mono<Response> call(
            Upstream upstream,
            HttpMethod method,
            String path,
            Map<String, String> headers,
            Mono<ByteBuf> body) {
        var client = client(headers);
        return loadBalancer.call(
                upstream,
                address ->
                        client.request(method)
                                .uri(URI.create(address + path))
                                .send(body)
                                .responseSingle((response, content) ->
                                        content.asString(UTF_8)
                                                .defaultIfEmpty("")
                                                .map(text ->
                                                        new Response(
                                                                response.status().code(), text)))
                                .timeout(timeouts.of(upstream.profile())));
    }

    @PreDestroy
    void stop() {
        batchLoop.dispose();
    }

    /// A service's HTTP response.
    public record Response(int status, String body) {

        public boolean isOk() {
            return status == HttpStatus.OK.value();
        }

        /// Whether the resource does not exist. That includes a 400 for a malformed ID.
        public boolean isNotFound() {
            return status == HttpStatus.NOT_FOUND.value()
                    || status == HttpStatus.BAD_REQUEST.value();
        }
    }
}
