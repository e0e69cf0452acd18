package com.winemall.user;

import com.winemall.settings.installation.ServiceKeys;
import com.winemall.test.TestTokens;
import com.winemall.tokens.Revocation;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The service as its clients see it.
public final class Api {

    public static final String PASSWORD = "correct horse battery";

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final Environment environment;
    private final JdbcClient jdbc;
    private final HttpClient client = HttpClient.newHttpClient();

    Api(Environment environment, JdbcClient jdbc) {
        this.jdbc = jdbc;
        this.environment = environment;
    }

    public static String anAddress() {
        return "Anna." + UUID.randomUUID() + "@Example.test";
    }

    public static Map<String, Object> signUpOf(String email) {
        return Map.of("email", email, "password", PASSWORD, "name", "Anna");
    }

    /// Signs up and logs in.
    public Account aUser() {
        return aUser(anAddress());
    }

    public Account aUser(String email) {
        return aUser(email, PASSWORD);
    }

    public Account aUser(String email, String password) {
        var joined =
                post("/api/users", Map.of("email", email, "password", password, "name", "Anna"));
        if (joined.status() != 201) {
            throw new IllegalStateException("cannot join: " + joined);
        }
        var tokens = login(email, password);
        return new Account(
                joined.text("id"), email, tokens.text("accessToken"), tokens.text("refreshToken"));
    }

    /// Counts the user's address as confirmed, without waiting for its link.
    public Account confirmed(Account user) {
        jdbc.sql(
                        "update user_account set email_confirmed = true, confirmed_at = created_at, confirmed_mailbox = email_key where id = ?::uuid")
                .param(user.id())
                .update();
        return user;
    }

    /// Opens a confirmation link with a login.
    public Response confirm(String token, String[] bearer) {
        return post("/api/users/confirmations", Map.of("token", token), bearer);
    }

    public String administratorToken() {
        return login("admin@winemall.local", "winemall-admin").text("accessToken");
    }

    public Response login(String email, String password, String... headers) {
        return post("/api/auth/login", Map.of("email", email, "password", password), headers);
    }

    public Response refresh(String refreshToken) {
        return post("/api/auth/refresh", Map.of("refreshToken", refreshToken));
    }

    public Response logout(String refreshToken) {
        return post("/api/auth/logout", Map.of("refreshToken", refreshToken));
    }

    /// Whether a gateway that has read the list of revocations rejects this token.
    public boolean isRevoked(String accessToken) {
        var claims =
                JSON.readValue(
                        Base64.getUrlDecoder().decode(accessToken.split("\\.", -1)[1]),
                        new TypeReference<Map<String, Object>>() {});
        return revocations(claims.get("sub").toString(), "").stream()
                .anyMatch(it -> it.includes(claims));
    }

    /// Returns what a gateway reads about this user.
    public List<Revocation> revocations(String id, String query) {
        var response = get("/revocations" + query, ServiceKeys.HEADER, TestTokens.SERVICE_KEY);
        return Stream.of(JSON.readValue(response.body(), Revocation[].class))
                .filter(it -> it.customerId().equals(id))
                .toList();
    }

    public Response deleteAccount(Account user) {
        return send("DELETE", "/api/users/me", json(Map.of("password", PASSWORD)), user.bearer());
    }

    public Response get(String path, String... headers) {
        return send("GET", path, BodyPublishers.noBody(), headers);
    }

    public Response delete(String path, String... headers) {
        return send("DELETE", path, BodyPublishers.noBody(), headers);
    }

    public Response post(String path, Object body, String... headers) {
        return send("POST", path, json(body), headers);
    }

    public Response patch(String path, Object body, String... headers) {
        return send("PATCH", path, json(body), headers);
    }

    public Response put(String path, Object body, String... headers) {
        return send("PUT", path, json(body), headers);
    }

    /// Imports a file of customers as the administrator.
    public Response importCustomers(String query, String file) {
        return send(
                "POST",
                "/api/users/imports?" + query,
                BodyPublishers.ofString(file),
                "Content-Type",
                "application/octet-stream",
                "Authorization",
                "Bearer " + administratorToken());
    }

    /// Returns the profile of the user with this address, as staff see it.
    public JsonNode profileOf(String email) {
        return post(
                        "/api/users/lookups",
                        Map.of("emails", List.of(email)),
                        bearer(administratorToken()))
                .json()
                .path(0);
    }

    /// The `Authorization` header.
    public static String[] bearer(String accessToken) {
        return new String[] {"Authorization", "Bearer " + accessToken};
    }

    public Response send(String method, String path, BodyPublisher body, String... headers) {
        var uri = "http://127.0.0.1:" + environment.getProperty("local.server.port") + path;
        var request =
                HttpRequest.newBuilder(URI.create(uri))
                        .header("Content-Type", "application/json")
                        .method(method, body);
        for (int i = 0; i < headers.length; i += 2) {
            request.setHeader(headers[i], headers[i + 1]);
        }
        try {
            var response = client.send(request.build(), BodyHandlers.ofString());
            return new Response(response.statusCode(), response.headers(), response.body());
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException("no response to " + method + " " + path, e);
        }
    }

    /// A string is sent as it is.
    public static BodyPublisher json(Object body) {
        return BodyPublishers.ofString(
                body instanceof String text ? text : JSON.writeValueAsString(body));
    }

    public record Account(String id, String email, String accessToken, String refreshToken) {

        public String[] bearer() {
            return Api.bearer(accessToken);
        }
    }

    public record Response(int status, HttpHeaders headers, String body) {

        public JsonNode json() {
            return JSON.readTree(body);
        }

        public String text(String field) {
            return json().required(field).asString();
        }

        /// Status and code, as in `409 EMAIL_TAKEN`; the status alone if it is no problem.
        public String outcome() {
            var problem =
                    headers.firstValue("Content-Type")
                            .filter(type -> type.startsWith("application/problem+json"));
            return problem.isEmpty() ? "" + status : status + " " + text("code");
        }

        public String header(String name) {
            return headers.firstValue(name).orElseThrow();
        }
    }
}
