package com.winemall.pages;

import org.springframework.http.MediaType;
import org.springframework.web.reactive.function.client.WebClient;

import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.util.Map;
import java.util.Objects;

/// Answers the gateway's batches. Each entry or renewal goes to the [FakeShop] as the request that
/// it stands for, so that it is checked against the description of the API.
final class FakeBatches {

    private static final Map<String, String> PATHS =
            Map.of(
                    "entries",
                    "/api/events/{id}/entries",
                    "claims",
                    "/api/coupon-campaigns/{id}/claims");
    private static final Map<String, String> HEADERS =
            Map.of("key", "Idempotency-Key", "ticket", "Queue-Ticket");
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final WebClient SHOP = WebClient.create();

    private FakeBatches() {}

    static Mono<Void> answer(HttpServerRequest request, HttpServerResponse response) {
        var uri = "http://127.0.0.1:" + request.hostPort() + PATHS.get(request.param("kind"));
        return response.sendByteArray(
                        request.receive()
                                .aggregate()
                                .asByteArray()
                                .flatMapIterable(batch -> JSON.readTree(batch).get("entries"))
                                .concatMap(entry -> reply(uri, entry))
                                .collectList()
                                .map(replies -> JSON.writeValueAsBytes(Map.of("replies", replies))))
                .then();
    }

    static Mono<Void> renew(HttpServerRequest request, HttpServerResponse response) {
        var uri = "http://127.0.0.1:" + request.hostPort() + "/api/session/refresh";
        return response.sendByteArray(
                        request.receive()
                                .aggregate()
                                .asByteArray()
                                .flatMapIterable(JSON::readTree)
                                .flatMapSequential(renewal -> renewed(uri, renewal))
                                .collectList()
                                .map(JSON::writeValueAsBytes))
                .then();
    }

    private static Mono<Map<String, Object>> renewed(String uri, JsonNode renewal) {
        return SHOP.post()
                .uri(uri)
                .cookie("refresh", renewal.get("token").asString())
                .exchangeToMono(answer -> answer.toEntity(String.class))
                .map(answer ->
                        Map.of(
                                "status",
                                answer.getStatusCode().value(),
                                "cookies",
                                answer.getHeaders().getOrEmpty("Set-Cookie"),
                                "body",
                                Objects.toString(answer.getBody(), "")));
    }

    private static Mono<Map<String, Object>> reply(String uri, JsonNode entry) {
        var request =
                SHOP.post()
                        .uri(uri, entry.get("poolId").asString())
                        .header("Authorization", "Bearer " + entry.get("token").asString())
                        .contentType(MediaType.APPLICATION_JSON);
        HEADERS.forEach((field, header) ->
                entry.optional(field).ifPresent(it -> request.header(header, it.asString())));
        return request.bodyValue(entry.get("body").binaryValue())
                .exchangeToMono(answer ->
                        answer.bodyToMono(String.class)
                                .defaultIfEmpty("")
                                .map(body ->
                                        Map.of(
                                                "response",
                                                Map.of(
                                                        "status",
                                                        answer.statusCode().value(),
                                                        "headers",
                                                        Map.of(),
                                                        "body",
                                                        body))));
    }
}
