package com.winemall.orchestrator.audit;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.orchestrator.audit.CopyAudit.Difference;
import com.winemall.orchestrator.audit.CopyAudit.Items;
import com.winemall.orchestrator.saga.LostMessages;
import com.winemall.starter.audit.CopyRepair;
import com.winemall.starter.audit.Repair;
import com.winemall.starter.audit.RestatedEvent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.ResourceBundle;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpMethod;
import org.springframework.stereotype.Component;

/// Mends what lost events have left out. Kafka seldom loses only one record, so the same repair is
/// also offered for all open findings of the rule at once.
@Component
class CopyRepairs implements Repair {

    /// So many repairs end well within the time that the gateway waits for an answer.
    private static final int AT_ONCE_MAX = 100;

    private final Services services;
    private final AuditFindings findings;
    private final LostMessages sagas;

    CopyRepairs(Services services, AuditFindings findings, LostMessages sagas) {
        this.services = services;
        this.findings = findings;
        this.sagas = sagas;
    }

    @Override
    public List<Plan> plans(Request request) {
        var rule = ruleOf(request);
        var id = request.id().orElse(null);
        if (rule == null || id == null) {
            return List.of();
        }
        var own = differences(rule, List.of(id), request).stream().findAny().orElse(null);
        if (own == null) {
            return List.of();
        }
        var kind = kindOf(rule, own);
        List<Plan> plans = new ArrayList<>();
        plans.add(
                new Plan(
                        kind.name(),
                        text(kind + ".title"),
                        steps(kind, own),
                        () -> mend(kind, own, request)));
        var all =
                differences(rule, openFindings(request), request).stream()
                        .filter(it -> kindOf(rule, it) == kind)
                        .limit(AT_ONCE_MAX)
                        .toList();
        if (all.size() > 1) {
            plans.add(
                    new Plan(
                            kind + "_FOR_ALL",
                            text("all.title"),
                            List.of(new Step(text(kind + ".all", all.size()), null)),
                            () -> all.forEach(it -> mend(kind, it, request))));
        }
        return plans;
    }

    /// A paid order without any mail also breaks the rule about the outcomes of orders.
    private static @Nullable CopyRule ruleOf(Request request) {
        return request.rule().startsWith(OutcomeMailRepair.RULE)
                ? CopyRule.MAILS
                : CopyRule.ALL.stream()
                        .filter(it -> request.rule().startsWith(it.sentence()))
                        .findAny()
                        .orElse(null);
    }

    private List<UUID> openFindings(Request request) {
        return findings.unresolved().stream()
                .filter(it ->
                        it.rule().equals(request.rule()) && it.status() == Finding.Status.OPEN)
                .map(it -> UUID.fromString(it.subject()))
                .toList();
    }

    private List<Difference> differences(CopyRule rule, Collection<UUID> ids, Request request) {
        return new CopyAudit(services, request.authorization())
                .differences(rule, Selection.of(ids));
    }

    /// A member whom notification-service knows as deleted has come back with a restored database.
    private static Kind kindOf(CopyRule rule, Difference difference) {
        var copy = difference.copy();
        if (rule.equals(CopyRule.MEMBERS) && copy != null && copy.items().contains("DELETION")) {
            return Kind.DELETE_ACCOUNT_AGAIN;
        }
        return Stream.of(Kind.values())
                .filter(it -> it.rules.contains(rule))
                .findAny()
                .orElseThrow();
    }

    private static List<Step> steps(Kind kind, Difference difference) {
        return switch (kind) {
            case WRITE_MISSING_MAILS, CORRECT_GRADE, CORRECT_SHIPMENT ->
                    difference.missingKinds().stream()
                            .map(it -> new Step(text(kind + "." + it), null))
                            .toList();
            case PUBLISH_MEMBER,
                    PUBLISH_DELETION,
                    DELETE_ACCOUNT_AGAIN,
                    SEND_OFFERS,
                    CORRECT_PACK_SIZE ->
                    List.of(new Step(text(kind + ".step", difference.missing().size()), null));
        };
    }

    private void mend(Kind kind, Difference difference, Request request) {
        var gap =
                new CopyRepair.Gap(
                        difference.id(),
                        difference.missing(),
                        versionOf(difference.original()),
                        versionOf(difference.copy()));
        switch (kind) {
            case PUBLISH_MEMBER, PUBLISH_DELETION -> call("user-service", "member", gap, request);
            case DELETE_ACCOUNT_AGAIN -> call("user-service", "deleted-member", gap, request);
            case CORRECT_GRADE -> call("user-service", "grade", gap, request);
            case CORRECT_SHIPMENT -> call("product-service", "shipment", gap, request);
            case CORRECT_PACK_SIZE -> call("order-service", "pack-size", gap, request);
            case SEND_OFFERS -> call("order-service", "offers", gap, request);
            case WRITE_MISSING_MAILS -> writeMails(gap, request.authorization());
        }
    }

    private void call(String service, String repair, CopyRepair.Gap gap, Request request) {
        services.send(
                HttpMethod.POST,
                service,
                "/repairs/copies/" + repair,
                request.authorization(),
                gap,
                Void.class);
    }

    /// The timeline comes first, because the finding stays until the mails are written.
    private void writeMails(CopyRepair.Gap gap, String authorization) {
        var events =
                List.of(
                        services.get(
                                "order-service",
                                "/repairs/order-events/" + gap.id(),
                                authorization,
                                RestatedEvent[].class));
        sagas.completeTimeline(new OrderId(gap.id()), events);
        services.send(
                HttpMethod.POST,
                "notification-service",
                "/repairs/order-mails",
                authorization,
                events.stream().filter(it -> gap.missing().contains(it.item())).toList(),
                Void.class);
    }

    private static long versionOf(@Nullable Items facts) {
        return facts == null ? 0 : Objects.requireNonNullElse(facts.version(), 0L);
    }

    static LocalizedText text(String key, Object... values) {
        return new LocalizedText(text(Locale.KOREAN, key, values), text(Locale.ROOT, key, values));
    }

    private static String text(Locale language, String key, Object[] values) {
        return ResourceBundle.getBundle("com.winemall.orchestrator.audit.lost-events", language)
                .getString(key)
                .formatted(values);
    }

    /// The names are those of the repairs in the API, and the keys of their texts.
    @SuppressWarnings("ImmutableEnumChecker") // The lists and the rules cannot be changed.
    private enum Kind {
        PUBLISH_MEMBER(CopyRule.MEMBERS),
        PUBLISH_DELETION(CopyRule.ADDRESSES, CopyRule.FORMER_MEMBERS),
        DELETE_ACCOUNT_AGAIN,
        WRITE_MISSING_MAILS(CopyRule.MAILS),
        SEND_OFFERS(CopyRule.OFFERS),
        CORRECT_GRADE(CopyRule.GRADES),
        CORRECT_SHIPMENT(CopyRule.SHIPMENTS),
        CORRECT_PACK_SIZE(CopyRule.PACK_SIZES);

        private final List<CopyRule> rules;

        Kind(CopyRule... rules) {
            this.rules = List.of(rules);
        }
    }
}
