package com.winemall.k8s;

import java.util.ArrayList;
import java.util.List;

/// No failover of PostgreSQL or Kafka loses what was confirmed, as `docs/operations/operations.md`
/// demands.
final class FailoverCheck implements Check {

    @Override
    public List<String> violations(Manifests manifests) {
        List<String> violations = new ArrayList<>();
        for (var cluster : manifests.all("Cluster").toList()) {
            var synchronous = cluster.at("/spec/postgresql/synchronous");
            if (synchronous.path("number").asInt() < 1
                    || !synchronous.path("dataDurability").asText().equals("required")
                    || !synchronous.path("failoverQuorum").asBoolean()) {
                violations.add(cluster + " may lose commits in a failover");
            }
        }
        for (var kafka : manifests.all("Kafka").toList()) {
            var config = kafka.at("/spec/kafka/config");
            if (config.path("unclean.leader.election.enable").asBoolean()
                    || config.path("offsets.topic.replication.factor").asInt() < 3
                    || config.path("min.insync.replicas").asInt() < 2) {
                violations.add(kafka + " may lose messages or offsets with a broker");
            }
        }
        return violations;
    }
}
