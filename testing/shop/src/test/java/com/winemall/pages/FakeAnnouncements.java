package com.winemall.pages;

import static com.winemall.pages.FakeShop.OBJECT;
import static com.winemall.pages.FakeShop.found;
import static com.winemall.pages.FakeShop.json;
import static com.winemall.pages.FakeShop.pageOf;

import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;

import reactor.core.publisher.Mono;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/// The API of announcements, and of the reminders of releases.
final class FakeAnnouncements {

    private static final String ONE = "/api/announcements/{id}";
    private static final String HTML =
            "<!DOCTYPE html><html lang=\"en\"><title>Mail</title><p style=\"margin:8px\">The mail</p></html>";

    final Map<String, Map<String, Object>> announcements = new ConcurrentHashMap<>();
    final List<Map<String, Object>> tests = new CopyOnWriteArrayList<>();

    /// The releases that the customer will be reminded of.
    final Set<String> reminders = ConcurrentHashMap.newKeySet();

    void open() {
        announcements.clear();
        tests.clear();
        reminders.clear();
    }

    RouterFunction<ServerResponse> routes() {
        return RouterFunctions.route()
                .GET(
                        "/api/release-reminders",
                        _ -> json(reminders.stream().map(id -> Map.of("eventId", id)).toList()))
                .PUT(
                        "/api/events/{id}/reminder",
                        request -> {
                            reminders.add(request.pathVariable("id"));
                            return ServerResponse.noContent().build();
                        })
                .DELETE(
                        "/api/events/{id}/reminder",
                        request -> {
                            reminders.remove(request.pathVariable("id"));
                            return ServerResponse.noContent().build();
                        })
                .GET(
                        "/api/announcements",
                        _ -> json(pageOf(List.copyOf(announcements.values()), 0, 25)))
                .POST(
                        "/api/announcements",
                        request ->
                                request.bodyToMono(OBJECT)
                                        .flatMap(body ->
                                                ServerResponse.status(HttpStatus.CREATED)
                                                        .bodyValue(
                                                                draft(
                                                                        UUID.randomUUID()
                                                                                .toString(),
                                                                        body))))
                .PUT(
                        ONE,
                        request ->
                                request.bodyToMono(OBJECT)
                                        .flatMap(body ->
                                                json(draft(request.pathVariable("id"), body))))
                .GET(ONE, request -> found(announcements, request))
                .GET(
                        ONE + "/preview",
                        _ ->
                                json(
                                        Map.of(
                                                "subject",
                                                "(광고) [Test Cellar] News",
                                                "text",
                                                "The mail",
                                                "html",
                                                HTML)))
                .GET(ONE + "/mail", _ -> mail())
                .POST(
                        ONE + "/tests",
                        request ->
                                request.bodyToMono(OBJECT)
                                        .doOnNext(tests::add)
                                        .then(ServerResponse.accepted().build()))
                .GET(ONE + "/estimate", FakeAnnouncements::estimate)
                .PUT(ONE + "/sending", this::send)
                .build();
    }

    private Map<String, Object> draft(String id, Map<String, Object> body) {
        Map<String, Object> draft = new ConcurrentHashMap<>(body);
        draft.putAll(
                Map.of(
                        "id",
                        id,
                        "status",
                        "DRAFT",
                        "recipients",
                        0,
                        "sent",
                        0,
                        "waiting",
                        0,
                        "changedBy",
                        "Kim Seoyeon"));
        announcements.put(id, draft);
        return draft;
    }

    private static Mono<ServerResponse> mail() {
        return ServerResponse.ok()
                .contentType(MediaType.TEXT_HTML)
                .header(
                        "Content-Security-Policy",
                        "sandbox; default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'self'")
                .bodyValue(HTML.getBytes(StandardCharsets.UTF_8));
    }

    /// The release opens in 54 hours, like the release `before`.
    private static Mono<ServerResponse> estimate(ServerRequest request) {
        var opensAt = Instant.now().plus(Duration.ofHours(54));
        var lastAt =
                request.queryParam("sendAt")
                        .map(Instant::parse)
                        .orElseGet(Instant::now)
                        .plusSeconds(715);
        return json(
                Map.of(
                        "recipients",
                        10_000,
                        "leftOut",
                        312,
                        "perSecond",
                        14,
                        "seconds",
                        715,
                        "lastAt",
                        lastAt.toString(),
                        "opensAt",
                        opensAt.toString(),
                        "late",
                        lastAt.isAfter(opensAt)));
    }

    private Mono<ServerResponse> send(ServerRequest request) {
        var announcement = announcements.get(request.pathVariable("id"));
        announcement.putAll(
                Map.of(
                        "status",
                        "SENDING",
                        "sendAt",
                        Instant.now().toString(),
                        "recipients",
                        10_000,
                        "sent",
                        2_400,
                        "waiting",
                        7_598));
        return json(announcement);
    }
}
