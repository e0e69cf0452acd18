package com.winemall.pages;

import static com.winemall.pages.FakeShop.OBJECT;
import static com.winemall.pages.FakeShop.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.settings.InitialSettings;
import com.winemall.settings.ShopSettings;

import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerResponse;

import tools.jackson.databind.json.JsonMapper;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The checklist that opens the [FakeShop], and the tests of its providers.
final class FakeOpening {

    private static final ShopSettings SETTINGS =
            InitialSettings.of(
                    Map.of(
                            "winemall.shop.name",
                            "Test Cellar",
                            "winemall.merchant.name",
                            "Cellar Ltd"));

    /// Services leave out what is null.
    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .changeDefaultPropertyInclusion(
                            it -> it.withValueInclusion(JsonInclude.Include.NON_NULL))
                    .build();

    volatile List<String> gaps = List.of();

    /// Empty if there is none.
    volatile String trialOrderStatus = "";

    volatile String payments = "WORKS";

    /// Empty until a test mail is requested.
    volatile String mailedTo = "";

    volatile ShopSettings settings = SETTINGS;

    void reset() {
        settings = SETTINGS;
        gaps = List.of();
        trialOrderStatus = "";
        payments = "WORKS";
        mailedTo = "";
    }

    RouterFunction<ServerResponse> routes() {
        return RouterFunctions.route()
                .GET("/api/opening", _ -> json(checklist()))
                .GET(
                        "/api/opening/payments",
                        _ ->
                                json(
                                        Map.of(
                                                "provider",
                                                "STRIPE",
                                                "state",
                                                payments,
                                                "detail",
                                                "AuthenticationException")))
                .GET(
                        "/api/opening/identification",
                        _ -> json(Map.of("provider", "NONE", "state", "NOT_SET_UP")))
                .GET("/api/opening/mail", _ -> json(mailTest()))
                .POST(
                        "/api/opening/mail",
                        request ->
                                request.bodyToMono(OBJECT)
                                        .doOnNext(body -> mailedTo = FakeShop.text(body, "address"))
                                        .flatMap(_ ->
                                                ServerResponse.accepted().bodyValue(mailTest())))
                .build();
    }

    private Map<String, Object> checklist() {
        Map<String, Object> checklist = new HashMap<>();
        checklist.put("withdrawalDaysMin", settings.law().withdrawalDaysMin());
        checklist.put("settings", JSON.valueToTree(settings));
        checklist.put("gaps", gaps);
        checklist.put(
                "missingParticulars",
                gaps.contains("SELLER") ? List.of("phone", "businessNumber") : List.of());
        if (!trialOrderStatus.isEmpty()) {
            checklist.put(
                    "trialOrder",
                    Map.of(
                            "id",
                            FakeShop.UNPAID,
                            "status",
                            trialOrderStatus,
                            "paymentFailed",
                            false));
        }
        return checklist;
    }

    private Map<String, Object> mailTest() {
        var last =
                Map.of(
                        "id",
                        FakeShop.UNPAID,
                        "kind",
                        "TEST_MAIL",
                        "recipient",
                        mailedTo,
                        "status",
                        "SENT",
                        "attempts",
                        1,
                        "cause",
                        "test-mail/1",
                        "createdAt",
                        "2026-12-27T09:00:00Z");
        return mailedTo.isEmpty()
                ? Map.of("provider", "SMTP", "bounced", false)
                : Map.of("provider", "SMTP", "bounced", false, "last", last);
    }
}
