package com.winemall.coupon;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.contracts.CustomerId;
import com.winemall.settings.installation.ServiceKeys;
import com.winemall.test.TestTokens;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.StreamSupport;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// An HTTP client of the service.
public record Api(int port, Map<String, String> headers) {

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(Version.HTTP_1_1).build();
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /// One token for each customer: signing takes longer than most requests.
    private static final Map<CustomerId, String> TOKENS = new ConcurrentHashMap<>();

    public Api as(CustomerId customer) {
        return with(
                "Authorization",
                "Bearer " + TOKENS.computeIfAbsent(customer, TestTokens::customer));
    }

    public Api asAdmin(CustomerId admin) {
        return with("Authorization", "Bearer " + TestTokens.admin(admin));
    }

    public Api withKey(String idempotencyKey) {
        return with("Idempotency-Key", idempotencyKey);
    }

    public Api asService() {
        return with(ServiceKeys.HEADER, TestTokens.SERVICE_KEY);
    }

    public Api with(String header, String value) {
        var more = new LinkedHashMap<>(headers);
        more.put(header, value);
        return new Api(port, more);
    }

    public Response get(String path) {
        return send("GET", path, null);
    }

    /// The JSON lines of a response.
    public List<JsonNode> lines(String path) {
        return request("GET", path, null).body().lines().map(JSON::readTree).toList();
    }

    public Response post(String path) {
        return send("POST", path, null);
    }

    public Response post(String path, String json) {
        return with("Content-Type", "application/json").send("POST", path, json);
    }

    public Response put(String path, String json) {
        return with("Content-Type", "application/json").send("PUT", path, json);
    }

    public Response delete(String path) {
        return send("DELETE", path, null);
    }

    private Response send(String method, String path, String body) {
        return Response.of(request(method, path, body));
    }

    private HttpResponse<String> request(String method, String path, String body) {
        var request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .timeout(TIMEOUT)
                        .method(
                                method,
                                body == null
                                        ? BodyPublishers.noBody()
                                        : BodyPublishers.ofString(body));
        headers.forEach(request::header);
        try {
            return HTTP.send(request.build(), BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    public static String encoded(String pathSegment) {
        return URLEncoder.encode(pathSegment, UTF_8).replace("+", "%20");
    }

    /// A response.
    public record Response(
            int status, Optional<String> location, Optional<String> retryAfter, JsonNode body) {

        static Response of(HttpResponse<String> response) {
            return new Response(
                    response.statusCode(),
                    response.headers().firstValue("Location"),
                    response.headers().firstValue("Retry-After"),
                    JSON.readTree(response.body().isEmpty() ? "null" : response.body()));
        }

        public String text(String field) {
            return body.path(field).asString(null);
        }

        /// Status and problem code.
        public String problem() {
            return status + " " + text("code");
        }

        /// The fields that a 400 lists as invalid.
        public List<String> invalidFields() {
            return StreamSupport.stream(body.path("errors").spliterator(), false)
                    .map(error -> error.path("field").asString())
                    .toList();
        }
    }
}
