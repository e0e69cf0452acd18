package com.winemall.user.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.user.Api;
import com.winemall.user.Api.Response;
import java.net.URLDecoder;
import java.net.http.HttpHeaders;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The frontend's requests for a login without a password, with their cookies.
final class Browser {

    final Map<String, String> cookies = new HashMap<>();

    private final Api api;

    Browser(Api api) {
        this.api = api;
    }

    /// @return the URL of the provider's page
    String begin(String provider) {
        return post("/providers/" + provider, Map.of()).text("url");
    }

    Response returnFromProvider(String provider, Map<String, String> query) {
        return post("/providers/" + provider + "/code", query);
    }

    Response signUp(String email) {
        return post("/sign-up", Map.of("email", email, "name", "Haneul", "locale", "ko"));
    }

    Response link(String email, String password) {
        return post("/link", Map.of("email", email, "password", password));
    }

    Response signUpAsGuest(String email) {
        return post("/guest", Map.of("email", email, "name", "Guest", "locale", "en"));
    }

    Response signUpAsSubscribingGuest(String email) {
        return post(
                "/guest",
                Map.of("email", email, "name", "Guest", "locale", "en", "marketing", true));
    }

    Response logInWithLink(String token) {
        return post("/login-link", Map.of("token", token));
    }

    /// Creates the account if the link's address has none.
    Response signUpWithLink(String token) {
        return post(
                "/login-link",
                Map.of("token", token, "signUp", Map.of("name", "Owner", "locale", "en")));
    }

    Response refresh() {
        return post("/refresh", Map.of());
    }

    Response me() {
        return api.get("/api/users/me", bearer());
    }

    String[] bearer() {
        return Api.bearer(cookies.get("access"));
    }

    boolean isLoggedIn() {
        return !cookies.getOrDefault("access", "").isEmpty();
    }

    private Response post(String path, Object body) {
        var response = api.post("/api/session" + path, body, "Cookie", cookieHeader());
        keepCookies(response.headers());
        return response;
    }

    String cookieHeader() {
        return cookies.entrySet().stream().map(Object::toString).collect(Collectors.joining("; "));
    }

    void keepCookies(HttpHeaders headers) {
        for (var cookie : headers.allValues("Set-Cookie")) {
            var parts = cookie.split(";", 2)[0].split("=", 2);
            cookies.put(parts[0], parts[1]);
        }
    }

    static Map<String, String> query(String url) {
        return Stream.of(url.substring(url.indexOf('?') + 1).split("&"))
                .map(parameter -> parameter.split("=", 2))
                .collect(Collectors.toMap(it -> it[0], it -> URLDecoder.decode(it[1], UTF_8)));
    }
}
