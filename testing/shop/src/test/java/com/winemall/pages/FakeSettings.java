package com.winemall.pages;

import static com.winemall.pages.FakeShop.OBJECT;
import static com.winemall.pages.FakeShop.json;

import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.winemall.settings.CountryRules;
import com.winemall.settings.InitialSettings;

import org.springframework.http.HttpStatus;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerResponse;

import reactor.core.publisher.Mono;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/// The merchant's settings of the [FakeShop], with their history.
final class FakeSettings {

    /// Services leave out what is null.
    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .changeDefaultPropertyInclusion(it -> it.withValueInclusion(Include.NON_NULL))
                    .build();

    /// Newest first.
    private final List<ObjectNode> changes = new ArrayList<>();

    volatile boolean regionFixed;

    private ObjectNode settings;

    synchronized void open() {
        changes.clear();
        regionFixed = true;
        settings =
                JSON.valueToTree(InitialSettings.of(Map.of("winemall.shop.name", "Test Cellar")));
    }

    synchronized JsonNode get(String section) {
        return settings.get(section);
    }

    /// @param section its name in the API's path, which is also its field in the settings
    synchronized void save(String editor, String section, Object value) {
        long version = changes.size() + 1L;
        var change =
                JSON.createObjectNode()
                        .put("version", version)
                        .put("section", section.toUpperCase(Locale.ROOT))
                        .put("changedBy", new UUID(0, 1).toString())
                        .put("changedByName", editor)
                        .put("at", Instant.now().toString());
        change.set(
                        "before",
                        settings.withObjectProperty(section).deepCopy().without("removedStores"))
                .set("after", JSON.valueToTree(value));
        changes.addFirst(change);
        settings.put("version", version).set(section, change.get("after").deepCopy());
        // The shop keeps the removed stores itself, so neither a form nor the history has them.
        settings.withObjectProperty("pickup").putArray("removedStores");
    }

    RouterFunction<ServerResponse> routes() {
        return RouterFunctions.route()
                .GET("/api/settings", _ -> view())
                .GET("/api/settings/changes", _ -> history())
                .PUT(
                        "/api/settings/{section:look|merchant|region|delivery|pickup|vat|limits|age|languages}",
                        request ->
                                request.bodyToMono(OBJECT)
                                        .flatMap(
                                                edit -> put(request.pathVariable("section"), edit)))
                .build();
    }

    private synchronized Mono<ServerResponse> put(String section, Map<String, Object> edit) {
        long basedOn = ((Number) edit.get("basedOn")).longValue();
        if (changes.stream()
                .anyMatch(it ->
                        it.get("section").asString().equalsIgnoreCase(section)
                                && it.get("version").asLong() > basedOn)) {
            return FakeShop.problem(HttpStatus.CONFLICT, "SETTINGS_CHANGED");
        }
        ObjectNode value = JSON.valueToTree(edit.get("value"));
        var vatPercent = value.remove("vatPercent");
        save("Kim", section, value);
        if (vatPercent != null) {
            save("Kim", "vat", Map.of("percent", vatPercent));
        }
        return view();
    }

    private synchronized Mono<ServerResponse> view() {
        return json(
                Map.of(
                        "settings",
                        settings.deepCopy(),
                        "lastChanges",
                        List.copyOf(changes),
                        "regionFixed",
                        regionFixed,
                        "proposals",
                        JSON.<JsonNode>valueToTree(CountryRules.all()),
                        "countries",
                        List.of("FR", "KR")));
    }

    private synchronized Mono<ServerResponse> history() {
        return json(FakeShop.pageOf(List.copyOf(changes), 0, 20));
    }
}
