package com.winemall.orchestrator.audit;

import com.winemall.starter.audit.Check;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.web.client.RestClientException;

/// Compares sales with the units that product-service keeps for them.
///
/// A sale changes its status before it sends a command, and again after the reply. So the audit
/// needs no grace period: it only checks sales that are the same before and after the stock is
/// read.
final class EventAudit {

    private static final String NAME =
            "every sale event has the units that it says, and a closed one has none";
    private static final UUID BEFORE_ALL = new UUID(0, 0);

    private final Services services;
    private final String authorization;
    private final Selection selection;

    EventAudit(Services services, String authorization, Selection selection) {
        this.services = services;
        this.authorization = authorization;
        this.selection = selection;
    }

    Check check() {
        try {
            var before = events();
            var units =
                    read("product-service", "/audit/event-units", Units[].class, Units::eventId);
            var after = events();
            var problems =
                    before.values().stream()
                            .filter(event -> event.equals(after.get(event.eventId())))
                            .filter(event -> !agree(event, units.get(event.eventId())))
                            .map(event -> describe(event, units.get(event.eventId())))
                            .sorted()
                            .toList();
            return Check.of(NAME, problems, problems.size());
        } catch (RestClientException e) {
            return new Check(NAME, false, ShopAudit.reason(e));
        }
    }

    /// The stock may have more units than the sale knows of, because the message that announces
    /// them may still be on its way.
    private static boolean agree(Event event, @Nullable Units units) {
        var own = units != null && units.productId().equals(event.productId()) ? units : null;
        return switch (event.status()) {
            case "SCHEDULED" ->
                    event.available() == null
                            || event.available() <= (own == null ? 0 : own.earmarked());
            case "OPEN", "CLOSING", "SETTLED" -> own != null && own.allotted() >= event.quantity();
            case "CLOSED" -> units == null;
            default -> true;
        };
    }

    private static String describe(Event event, @Nullable Units units) {
        var kept =
                units == null
                        ? "none"
                        : "%d allotted and %d earmarked units of wine %s"
                                .formatted(units.allotted(), units.earmarked(), units.productId());
        return "%s is %s with %d units of wine %s, and the stock keeps %s for it"
                .formatted(
                        event.eventId(), event.status(), event.quantity(), event.productId(), kept);
    }

    private Map<UUID, Event> events() {
        return read("order-service", "/audit/sale-events", Event[].class, Event::eventId);
    }

    private <T> Map<UUID, T> read(
            String service, String path, Class<T[]> type, Function<T, UUID> id) {
        Map<UUID, T> all = new HashMap<>();
        var after = BEFORE_ALL;
        while (true) {
            var page =
                    selection.page(
                            after,
                            query ->
                                    List.of(
                                            services.get(
                                                    service,
                                                    path + "?" + query,
                                                    authorization,
                                                    type)));
            if (page.isEmpty()) {
                return all;
            }
            for (var row : page) {
                after = id.apply(row);
                all.put(after, row);
            }
        }
    }

    /// @param available the earmarked units that product-service has reported to the sale
    /// @param requests how often the sale has asked for units
    record Event(
            UUID eventId,
            UUID productId,
            String status,
            int quantity,
            @Nullable Integer available,
            int requests) {}

    record Units(UUID eventId, UUID productId, int allotted, int earmarked) {}
}
