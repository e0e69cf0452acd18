package com.winemall.gateway.routing;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.settings.ServiceKeys;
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

/// Makes the gateway's own calls to services, which belong to no single request of a client.
@Component
public class ServiceCalls {

    private static final String LINES_OR_JSON = "application/x-ndjson, application/json";

    /// On the web server's event loops, each batch of entries would wait behind the frames and
    /// requests of the whole crowd, on its way out and on its way back.
    private final LoopResources ownLoop = LoopResources.create("batches", 1, true);

    private final StringDecoder lineDecoder = StringDecoder.allMimeTypes(List.of("\n"), true);
    private final LoadBalancer instances;
    private final HttpClient http;
    private final ServiceTimeouts timeouts;
    private final ServiceKeys keys;

    ServiceCalls(
            LoadBalancer instances, HttpClient http, ServiceTimeouts timeouts, ServiceKeys keys) {
        this.instances = instances;
        this.http = http;
        this.timeouts = timeouts;
        this.keys = keys;
        // Like any other answer of a service, a line may have any length.
        lineDecoder.setMaxInMemorySize(-1);
    }

    /// Fails if no instance responds within the timeout of the upstream's profile.
    public Mono<Response> get(Upstream upstream, String path, Map<String, String> headers) {
        return call(upstream, HttpMethod.GET, path, headers, Mono.empty());
    }

    /// Like [#get].
    ///
    /// @param body as JSON
    public Mono<Response> post(
            Upstream upstream, String path, Map<String, String> headers, byte[] body) {
        return call(
                upstream,
                HttpMethod.POST,
                path,
                headers,
                Mono.just(body).map(Unpooled::wrappedBuffer));
    }

    /// Like [#post], for a service that may answer in several lines (NDJSON). Each line is a
    /// response of its own, and has the whole timeout. The circuit breaker sees only the first.
    ///
    /// @return completes with the first line, and gives all lines to each subscriber
    public Mono<Flux<Response>> postForLines(Upstream upstream, String path, byte[] body) {
        var client = client(Map.of(HttpHeaders.ACCEPT, LINES_OR_JSON)).runOn(ownLoop);
        return instances.call(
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
        return instances.call(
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
        ownLoop.dispose();
    }

    /// What a service has answered.
    public record Response(int status, String body) {

        public boolean isOk() {
            return status == HttpStatus.OK.value();
        }

        /// Whether nothing has the id in the path. A malformed id is answered with 400.
        public boolean isUnknown() {
            return status == HttpStatus.NOT_FOUND.value()
                    || status == HttpStatus.BAD_REQUEST.value();
        }
    }
}
