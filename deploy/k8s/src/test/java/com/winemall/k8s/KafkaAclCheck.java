package com.winemall.k8s;

import com.winemall.contracts.topic.Topics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Each service may read and write exactly the topics that its code uses.
final class KafkaAclCheck implements Check {

    /// The services whose staff writes concern orders or customers. The service starter sends their
    /// reports, so their own classes do not name the topic.
    private static final Set<String> REPORTING_INVOLVEMENT =
            Set.of("user-service", "order-orchestrator", "notification-service");

    private final Shop shop;

    KafkaAclCheck(Shop shop) {
        this.shop = shop;
    }

    @Override
    public List<String> violations(Manifests manifests) {
        if (manifests.all("Kafka").findAny().isEmpty()) {
            return List.of();
        }
        List<String> violations = new ArrayList<>();
        for (var service : shop.services()) {
            var user = manifests.find("KafkaUser", service.name());
            if (service.database().isEmpty()) {
                continue;
            }
            if (user.isEmpty()) {
                violations.add("KafkaUser/%s is missing".formatted(service.name()));
                continue;
            }
            var granted = permissions(user.get());
            var needed = needed(service);
            needed.forEach((topic, operations) -> {
                var has = granted.getOrDefault(topic, Set.of());
                operations.stream()
                        .filter(it -> !has.contains(it))
                        .forEach(it ->
                                violations.add(
                                        "%s may not %s %s".formatted(user.get(), it, topic)));
            });
            granted.forEach((topic, operations) -> {
                var needs = needed.getOrDefault(topic, Set.of());
                operations.stream()
                        .filter(it -> !needs.contains(it))
                        .forEach(it ->
                                violations.add(
                                        "%s may %s %s, and does not"
                                                .formatted(user.get(), it, topic)));
            });
            groups(user.get(), service, violations);
        }
        return violations;
    }

    private static Map<String, Set<String>> needed(ServiceCode service) {
        Map<String, Set<String>> needed = new TreeMap<>();
        service.kafka().subscriptions().forEach(it -> add(needed, it.topic(), "Describe", "Read"));
        service.kafka().producedTopics().forEach(topic -> add(needed, topic, "Describe", "Write"));
        // Every service keeps the heartbeat of its database as an offset of this topic, and all
        // but the owner of the settings consume it.
        add(needed, Topics.ORDER_SETTINGS.name(), "Describe", "Read");
        service.deadLetterTopics()
                .forEach(topic -> add(needed, topic, "Describe", "Read", "Write"));
        if (REPORTING_INVOLVEMENT.contains(service.name())) {
            add(needed, Topics.ORDER_INVOLVEMENTS.name(), "Describe", "Write");
        }
        if (service.name().equals("order-service")) {
            // Its resends wait for the consumer lag of the whole saga.
            add(needed, Topics.ORCHESTRATOR_REPLIES.name(), "Describe");
            add(needed, Topics.COUPON_COMMANDS.name(), "Describe");
        }
        return needed;
    }

    private static Map<String, Set<String>> permissions(Resource user) {
        Map<String, Set<String>> permissions = new TreeMap<>();
        user.elements("/spec/authorization/acls")
                .filter(acl -> acl.at("/resource/type").asText().equals("topic"))
                .forEach(acl ->
                        acl.path("operations")
                                .forEach(operation ->
                                        add(
                                                permissions,
                                                acl.at("/resource/name").asText(),
                                                operation.asText())));
        return permissions;
    }

    private static void groups(Resource user, ServiceCode service, List<String> violations) {
        var groups =
                user.elements("/spec/authorization/acls")
                        .filter(acl -> acl.at("/resource/type").asText().equals("group"))
                        .filter(acl -> acl.path("operations").toString().contains("\"Read\""))
                        .map(acl -> acl.at("/resource/name").asText())
                        .toList();
        if (!groups.equals(List.of(service.name() + "."))) {
            violations.add(
                    "%s may read as %s, and is %s.*".formatted(user, groups, service.name()));
        }
    }

    private static void add(
            Map<String, Set<String>> permissions, String topic, String... operations) {
        permissions.computeIfAbsent(topic, _ -> new TreeSet<>()).addAll(List.of(operations));
    }
}
