package com.winemall.pages;

import static com.winemall.pages.FakeShop.OBJECT;
import static com.winemall.pages.FakeShop.json;

import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;

import reactor.core.publisher.Mono;

import tools.jackson.databind.json.JsonMapper;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/// The list of customers, their groups, their import and their consent in the [FakeShop].
final class FakeCustomers {

    static final String CLUB = "018f0000-0000-7000-8000-0000000000c1";
    static final String KIM = "018f0000-0000-7000-8000-0000000000aa";

    private static final String GROUPS =
            """
            [{"id": "CLUB", "name": "Burgundy club", "members": 2, "consenting": 1}]
            """;
    private static final String MEMBERS =
            """
            [{"id": "KIM", "email": "seoyeon@example.com", "name": "Kim Seoyeon"}]
            """;
    private static final String SPENDING =
            """
            {"spent": 2450000, "orders": 7, "lastOrderAt": "2026-11-03T05:00:00Z"}
            """;
    private static final String DIRECTORY =
            """
            {"page": {"number": 0, "size": 50, "totalElements": 10000, "totalPages": 200},
             "content": [
              {"account": {"id": "KIM", "email": "seoyeon@example.com", "name": "Kim Seoyeon",
                           "groups": ["CLUB"], "unclaimed": false, "consenting": true,
                           "note": "Likes old Barolo, and collects her orders on Fridays."},
               "spending": %s},
              {"account": {"id": "018f0000-0000-7000-8000-0000000000ab", "email": "jun@example.com",
                           "name": "Lee Jun", "groups": [], "unclaimed": true, "consenting": false},
               "spending": {"spent": 0, "orders": 0}}]}
            """
                    .formatted(SPENDING);
    private static final String RECORD =
            """
            {"groups": ["Burgundy club"], "note": "Likes old Barolo.", "importedAt": "2026-01-01T00:00:00Z",
             "advertising": [{"agreed": true, "decidedAt": "2024-03-01T00:00:00Z", "source": "IMPORT"}]}
            """;
    private static final String BLOCKED =
            """
            {"groups": [], "advertising": [],
             "block": {"at": "2026-02-01T00:00:00Z", "by": "Lee Jun", "reason": "Resells wine"}}
            """;
    private static final String FACTOR = "/api/users/me/second-factor";
    private static final Map<String, String> ENROLMENT =
            Map.of(
                    "secret",
                    "A".repeat(32),
                    "uri",
                    "otpauth://totp/shop",
                    "qrCode",
                    "data:image/png;base64,");
    private static final String IMPORTED =
            """
            {"added": 498, "updated": 1, "unchanged": 0, "consents": 310, "remarks": [
              {"remark": "NO_ADDRESS", "leftOut": true, "count": 1, "rows": [{"row": 7, "email": "jun@"}]},
              {"remark": "CONSENT_WITHOUT_DATE", "leftOut": false, "count": 1,
               "rows": [{"row": 9, "email": "sora@example.com"}]}]}
            """;
    private static final String TO_CLAIM =
            """
            {"email": "seoyeon@example.com", "name": "Kim Seoyeon", "advertising": false}
            """;

    /// The requests that change something, each with its query and its JSON body.
    final List<String> changes = new CopyOnWriteArrayList<>();

    /// Whether the logged-in member is staff of a real shop.
    volatile boolean needsSecondFactor;

    RouterFunction<ServerResponse> routes() {
        return RouterFunctions.route()
                .GET("/api/customer-groups", _ -> answer(GROUPS))
                .GET("/api/customer-groups/{id}/members", _ -> answer(MEMBERS))
                .POST("/api/customer-groups/{id}/members", this::change)
                .POST(
                        "/api/customer-groups/{id}/claim-links",
                        request -> {
                            changes.add(target(request));
                            return json(Map.of("invited", 285, "invitedBefore", 0, "refusing", 15));
                        })
                .GET("/api/customers/directory", _ -> answer(DIRECTORY))
                .GET("/api/customers/{id}/spending", _ -> answer(SPENDING))
                .GET("/api/users/{id}/record", _ -> answer(isBlocked() ? BLOCKED : RECORD))
                .PUT("/api/users/{id}/block", this::change)
                .DELETE("/api/users/{id}/block", this::change)
                .GET(
                        FACTOR,
                        _ ->
                                json(
                                        Map.of(
                                                "on",
                                                changes.contains(FACTOR),
                                                "required",
                                                needsSecondFactor)))
                .POST(FACTOR, _ -> ServerResponse.status(201).bodyValue(ENROLMENT))
                .POST(
                        FACTOR + "/confirmation",
                        _ -> {
                            changes.add(FACTOR);
                            return json(Map.of("recoveryCodes", List.of("abcde23456")));
                        })
                .PUT("/api/users/{id}/note", this::change)
                .POST("/api/users/imports/columns", _ -> FakeColumns.of("email", "name"))
                .POST(
                        "/api/users/imports",
                        request -> {
                            changes.add(target(request));
                            return answer(IMPORTED);
                        })
                .POST("/api/auth/account-claims/previews", _ -> answer(TO_CLAIM))
                .POST("/api/auth/account-claims", this::change)
                .PUT("/api/auth/account-claims", this::change)
                .POST("/api/advertising/unsubscribe", this::change)
                .build();
    }

    private boolean isBlocked() {
        return !changes.isEmpty() && changes.getLast().contains("/block {reason");
    }

    private Mono<ServerResponse> change(ServerRequest request) {
        return request.bodyToMono(OBJECT)
                .defaultIfEmpty(Map.of())
                .flatMap(body -> {
                    changes.add(target(request) + " " + body);
                    return ServerResponse.status(OpenApiCheck.statusOf(request)).build();
                });
    }

    private static String target(ServerRequest request) {
        var query = request.uri().getQuery();
        return query == null ? request.path() : request.path() + "?" + query;
    }

    private static Mono<ServerResponse> answer(String text) {
        return json(
                JsonMapper.shared()
                        .readValue(text.replace("CLUB", CLUB).replace("KIM", KIM), Object.class));
    }
}
