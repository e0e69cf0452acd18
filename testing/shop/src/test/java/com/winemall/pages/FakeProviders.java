package com.winemall.pages;

import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;

import reactor.core.publisher.Mono;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/// The calls of [FakeShop] for a login at a provider.
final class FakeProviders {

    static final String PAGE = "https://provider.test/authorize";

    /// Path and body of each.
    final List<String> requests = new CopyOnWriteArrayList<>();

    volatile String outcome;
    volatile boolean isLinked;

    void reset() {
        requests.clear();
        outcome = "UNKNOWN";
        isLinked = false;
    }

    RouterFunction<ServerResponse> routes(Supplier<Mono<ServerResponse>> session) {
        var offered =
                List.of(
                        Map.of("id", "kakao", "name", "Kakao", "nameKo", "카카오"),
                        Map.of("id", "naver", "name", "Naver", "nameKo", "네이버"));
        var link = Map.of("provider", "kakao", "subject", "1", "linkedAt", "2026-01-01T00:00:00Z");
        return RouterFunctions.route()
                .GET("/api/login-providers", _ -> json(offered))
                .POST("/api/session/providers/{id}", _ -> json(Map.of("url", PAGE)))
                .POST(
                        "/api/session/providers/{id}/code",
                        request -> note(request).then(session.get()).flatMap(this::login))
                .POST("/api/session/sign-up", request -> note(request).then(session.get()))
                .POST("/api/session/link", request -> note(request).then(session.get()))
                .GET("/api/users/me/providers", _ -> json(isLinked ? List.of(link) : List.of()))
                .DELETE(
                        "/api/users/me/providers/{id}",
                        request -> {
                            isLinked = false;
                            return note(request).then(ServerResponse.noContent().build());
                        })
                .build();
    }

    private Mono<ServerResponse> login(ServerResponse session) {
        return outcome.equals("LOGGED_IN")
                ? ServerResponse.ok()
                        .cookies(cookies -> cookies.addAll(session.cookies()))
                        .bodyValue(Map.of("outcome", outcome))
                : json(Map.of("outcome", outcome, "name", "Seoyeon", "email", "kim@example.com"));
    }

    private Mono<String> note(ServerRequest request) {
        return request.bodyToMono(String.class)
                .doOnNext(body -> requests.add(request.path() + " " + body));
    }

    private static Mono<ServerResponse> json(Object body) {
        return ServerResponse.ok().bodyValue(body);
    }
}
