package com.winemall.gateway.server;

import com.winemall.gateway.client.Client;
import com.winemall.settings.http.Backpressure;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Duration;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/// Responds with problem documents.
@Component
public class ProblemWriter {

    /// Sent with every 503.
    public static final Duration RETRY_AFTER = Duration.ofSeconds(2);

    private final JsonMapper json;
    private final RejectionLog rejections;

    ProblemWriter(JsonMapper json, Clock clock) {
        this.rejections = new RejectionLog(clock);
        this.json = json;
    }

    public Mono<Void> write(ServerWebExchange exchange, GatewayProblem problem, String detail) {
        var response = exchange.getResponse();
        var headers = response.getHeaders();
        response.setStatusCode(problem.status);
        describe(problem, headers);
        var request = exchange.getRequest();
        var document =
                rejection(
                        problem, detail, request.getURI().getRawPath(), Client.addressOf(request));
        headers.setContentLength(document.length);
        return response.writeWith(Mono.just(response.bufferFactory().wrap(document)));
    }

    /// Sets the headers of a problem document, in place of those of the response that has failed.
    public static void describe(GatewayProblem problem, HttpHeaders headers) {
        headers.setContentType(MediaType.APPLICATION_PROBLEM_JSON);
        headers.setCacheControl("no-store");
        headers.remove(HttpHeaders.CONTENT_ENCODING);
        if (problem == GatewayProblem.UNAUTHENTICATED) {
            headers.set(HttpHeaders.WWW_AUTHENTICATE, "Bearer");
        }
    }

    public Mono<Void> tooManyRequests(ServerWebExchange exchange, Duration wait) {
        retryAfter(exchange, wait);
        return write(exchange, GatewayProblem.TOO_MANY_REQUESTS, "Try again later");
    }

    /// Responds with a deliberate 503. For a failure, use [#unavailable].
    public Mono<Void> overloaded(ServerWebExchange exchange) {
        exchange.getResponse().getHeaders().setAll(Backpressure.HEADERS);
        return unavailable(exchange);
    }

    public Mono<Void> unavailable(ServerWebExchange exchange) {
        retryAfter(exchange, RETRY_AFTER);
        return write(exchange, GatewayProblem.SERVICE_UNAVAILABLE, "Try again in a few seconds");
    }

    /// Returns the document for a client, and reports it to the [RejectionLog].
    public byte[] rejection(
            GatewayProblem problem, String detail, String path, InetAddress client) {
        rejections.record(problem, path, client);
        return document(problem, detail, path);
    }

    /// Reports to the [RejectionLog] that a service has rejected a client's credentials in a batch.
    public void rejectedInBatch(String path, InetAddress client) {
        rejections.record(GatewayProblem.UNAUTHENTICATED, path, client);
    }

    byte[] document(GatewayProblem problem, String detail, String path) {
        return json.writeValueAsBytes(
                new Document(
                        "about:blank",
                        problem.title,
                        problem.status.value(),
                        detail,
                        path,
                        problem.name()));
    }

    private static void retryAfter(ServerWebExchange exchange, Duration wait) {
        exchange.getResponse().getHeaders().set(HttpHeaders.RETRY_AFTER, seconds(wait));
    }

    /// The value of `Retry-After` for this time.
    public static String seconds(Duration wait) {
        return Long.toString(Math.max(1, Math.ceilDiv(wait.toMillis(), 1000)));
    }

    private record Document(
            String type, String title, int status, String detail, String instance, String code) {}
}
