package com.winemall.orchestrator.audit;

import com.winemall.audit.AuditRule;
import com.winemall.audit.RepairKind;
import com.winemall.audit.order.MissingEmailApi;
import com.winemall.audit.order.RepublishedEventApi;
import com.winemall.audit.repair.Repair;
import com.winemall.audit.repair.RepairApi;
import com.winemall.audit.repair.Resync;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.orchestrator.audit.ReadModelAudit.Difference;
import com.winemall.orchestrator.audit.ReadModelAudit.Items;
import com.winemall.orchestrator.audit.rules.FactFilter;
import com.winemall.orchestrator.audit.rules.FactReader;
import com.winemall.orchestrator.audit.rules.ReadModelRule;
import com.winemall.orchestrator.saga.execution.MessageRecoveryService;
import com.winemall.settings.language.Messages;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Resyncs the read models that have missed events. Kafka seldom loses only one record, so the same
/// repair is also offered for all open findings of the rule at once.
@Component
class ResyncRepair implements Repair {

    private static final Messages TEXTS = Messages.named("lost-events");

    /// This many repairs finish well within the gateway timeout.
    private static final int BATCH_SIZE_MAX = 100;

    private final ServiceClientFactory clients;
    private final AuditFindingRepository findings;
    private final MessageRecoveryService messageRecoveryService;

    ResyncRepair(
            ServiceClientFactory clients,
            AuditFindingRepository findings,
            MessageRecoveryService messageRecoveryService) {
        this.clients = clients;
        this.findings = findings;
        this.messageRecoveryService = messageRecoveryService;
    }

    @Override
    public RepairKind kind() {
        return RepairKind.RESYNC;
    }

    @Override
    public List<Plan> plans(Request request) {
        var rule = ruleOf(request);
        var difference =
                differences(rule, List.of(request.subject()), request).stream()
                        .findAny()
                        .orElse(null);
        if (difference == null) {
            return List.of();
        }
        var kind = kindOf(rule, difference);
        List<Plan> plans = new ArrayList<>();
        plans.add(
                new Plan(
                        kind.name(),
                        text(kind + ".title"),
                        steps(kind, difference),
                        () -> resync(kind, difference, request)));
        var all =
                differences(rule, openFindings(request), request).stream()
                        .filter(it -> kindOf(rule, it) == kind)
                        .limit(BATCH_SIZE_MAX)
                        .toList();
        if (all.size() > 1) {
            plans.add(
                    new Plan(
                            kind + "_FOR_ALL",
                            text("all.title"),
                            List.of(new RepairStep(text(kind + ".all", all.size()), null)),
                            () -> all.forEach(it -> resync(kind, it, request))));
        }
        return List.copyOf(plans);
    }

    /// A paid order without any email also violates the order outcome rule.
    private static ReadModelRule ruleOf(Request request) {
        return request.rule() == AuditRule.OUTCOME_HAS_EMAIL
                ? ReadModelRule.EMAILS
                : ReadModelRule.ALL.stream()
                        .filter(it -> it.id() == request.rule())
                        .findAny()
                        .orElseThrow();
    }

    private List<UUID> openFindings(Request request) {
        return findings.unresolved().stream()
                .filter(it -> it.ruleId() == request.rule() && it.status() == Finding.Status.OPEN)
                .map(Finding::subject)
                .toList();
    }

    private List<Difference> differences(
            ReadModelRule rule, Collection<UUID> ids, Request request) {
        return new ReadModelAudit(new FactReader(clients, request::authorization))
                .differences(rule, FactFilter.of(ids));
    }

    /// A user whom notification-service knows as deleted has come back with a restored database.
    private static Kind kindOf(ReadModelRule rule, Difference difference) {
        var readModel = difference.readModel();
        if (rule.equals(ReadModelRule.USERS)
                && readModel != null
                && readModel.items().contains("DELETION")) {
            return Kind.REAPPLY_ACCOUNT_DELETION;
        }
        return Stream.of(Kind.values())
                .filter(it -> it.rules.contains(rule))
                .findAny()
                .orElseThrow();
    }

    private static List<RepairStep> steps(Kind kind, Difference difference) {
        return switch (kind) {
            case WRITE_MISSING_EMAILS, CORRECT_GRADE, CORRECT_SHIPMENT ->
                    difference.missingKinds().stream()
                            .map(it -> new RepairStep(text(kind + "." + it), null))
                            .toList();
            case PUBLISH_USER,
                    PUBLISH_DELETION,
                    REAPPLY_ACCOUNT_DELETION,
                    SEND_OFFERS,
                    CORRECT_PACK_SIZE ->
                    List.of(
                            new RepairStep(
                                    text(kind + ".step", difference.missing().size()), null));
        };
    }

    private void resync(Kind kind, Difference difference, Request request) {
        var gap =
                new Resync.Gap(
                        difference.id(),
                        difference.missing(),
                        versionOf(difference.source()),
                        versionOf(difference.readModel()));
        switch (kind) {
            case PUBLISH_USER, PUBLISH_DELETION -> call(ShopService.USERS, "user", gap, request);
            case REAPPLY_ACCOUNT_DELETION -> call(ShopService.USERS, "deleted-user", gap, request);
            case CORRECT_GRADE -> call(ShopService.USERS, "grade", gap, request);
            case CORRECT_SHIPMENT -> call(ShopService.PRODUCTS, "shipment", gap, request);
            case CORRECT_PACK_SIZE -> call(ShopService.ORDERS, "pack-size", gap, request);
            case SEND_OFFERS -> call(ShopService.ORDERS, "offers", gap, request);
            case WRITE_MISSING_EMAILS -> writeEmails(gap, request.authorization());
        }
    }

    private void call(ShopService service, String repair, Resync.Gap gap, Request request) {
        clients.withToken(RepairApi.class, service, request.authorization()).resync(repair, gap);
    }

    /// The timeline comes first, because the finding stays open until the emails are created.
    private void writeEmails(Resync.Gap gap, String authorization) {
        var events =
                clients.withToken(RepublishedEventApi.class, ShopService.ORDERS, authorization)
                        .events(gap.id());
        messageRecoveryService.completeTimeline(new OrderId(gap.id()), events);
        clients.withToken(MissingEmailApi.class, ShopService.NOTIFICATIONS, authorization)
                .write(events.stream().filter(it -> gap.missing().contains(it.item())).toList());
    }

    private static long versionOf(@Nullable Items facts) {
        return facts == null ? 0 : Objects.requireNonNullElse(facts.version(), 0L);
    }

    static LocalizedText text(String key, Object... values) {
        return TEXTS.inAllLanguages(key, values);
    }

    /// The names are those of the repairs in the API, and the keys of their texts.
    @SuppressWarnings("ImmutableEnumChecker") // The lists and the rules cannot be changed.
    private enum Kind {
        PUBLISH_USER(ReadModelRule.USERS),
        PUBLISH_DELETION(ReadModelRule.ADDRESSES, ReadModelRule.FORMER_USERS),
        REAPPLY_ACCOUNT_DELETION,
        WRITE_MISSING_EMAILS(ReadModelRule.EMAILS),
        SEND_OFFERS(ReadModelRule.OFFERS),
        CORRECT_GRADE(ReadModelRule.GRADES),
        CORRECT_SHIPMENT(ReadModelRule.SHIPMENTS),
        CORRECT_PACK_SIZE(ReadModelRule.PACK_SIZES);

        private final List<ReadModelRule> rules;

        Kind(ReadModelRule... rules) {
            this.rules = List.of(rules);
        }
    }
}
