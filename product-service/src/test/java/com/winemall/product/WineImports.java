package com.winemall.product;

import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.http.MediaType;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.test.web.servlet.client.RestTestClient;
import tools.jackson.databind.JsonNode;

/// Imports lists of wines by the requests that the console sends.
final class WineImports {

    private static final String IMPORTS = "/api/products/imports";

    private final RestTestClient http;

    WineImports(int port) {
        this.http =
                RestTestClient.bindToServer(new JdkClientHttpRequestFactory())
                        .baseUrl("http://127.0.0.1:" + port)
                        .defaultHeader(
                                "Authorization",
                                "Bearer " + TestTokens.admin(new CustomerId(UUID.randomUUID())))
                        .build();
    }

    /// @param path after `/api/products/imports`, with its query
    RestTestClient.ResponseSpec post(String path, byte[] file) {
        return http.post()
                .uri(IMPORTS + path)
                .contentType(MediaType.APPLICATION_OCTET_STREAM)
                .body(file)
                .exchange();
    }

    JsonNode postForBody(String path, byte[] file) {
        return body(post(path, file));
    }

    JsonNode send(String path, Map<String, ?> json) {
        return body(
                http.post()
                        .uri(IMPORTS + path)
                        .contentType(MediaType.APPLICATION_JSON)
                        .body(json)
                        .exchange());
    }

    JsonNode get(String path) {
        return body(http.get().uri(IMPORTS + path).exchange());
    }

    /// Returns the id of the import.
    String start(String query, byte[] file) {
        return postForBody("/jobs" + query, file).path("id").asString();
    }

    /// Lets the polling job run at once, which does the work.
    JsonNode awaitEnd(String id) {
        TestClock.RUNNING.advance(Duration.ofSeconds(1));
        return awaitEndOfLongWork(id);
    }

    /// Leaves the clock alone, because an advance waits at most a minute for the polling job.
    JsonNode awaitEndOfLongWork(String id) {
        return await().atMost(Duration.ofMinutes(3))
                .until(() -> get("/jobs/" + id), job -> job.hasNonNull("endedAt"));
    }

    /// @param work `publication` or `reversal`
    /// @return the import when that work has ended
    JsonNode complete(String id, String work) {
        postForBody("/jobs/" + id + "/" + work, new byte[0]);
        return awaitEnd(id);
    }

    byte[] export() {
        return http.get()
                .uri("/api/products")
                .accept(MediaType.parseMediaType("text/csv"))
                .exchange()
                .expectStatus()
                .isOk()
                .returnResult(byte[].class)
                .getResponseBody();
    }

    /// Returns the numbers of an import: `created changed unchanged skipped`.
    static String counts(JsonNode job) {
        return Stream.of("created", "changed", "unchanged", "skipped")
                .map(it -> job.path(it).asString())
                .collect(Collectors.joining(" "));
    }

    private static JsonNode body(RestTestClient.ResponseSpec response) {
        return response.expectStatus()
                .is2xxSuccessful()
                .returnResult(JsonNode.class)
                .getResponseBody();
    }
}
