package com.winemall.k8s;

import static com.winemall.k8s.Installation.OPERATORS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Kubernetes itself checks fields, types, amounts and the pods' privileges.
class ApiServerIT {

    /// The API groups that need `deploy/k8s/download-definitions`.
    private static final Set<String> DOWNLOADED =
            Set.of(
                    "barmancloud.cnpg.io",
                    "gateway.envoyproxy.io",
                    "gateway.networking.k8s.io",
                    "keda.sh",
                    "monitoring.coreos.com",
                    "postgresql.cnpg.io");

    private static final String NAMESPACE =
            """
            apiVersion: v1
            kind: Namespace
            metadata:
              name: winemall
              labels:
                pod-security.kubernetes.io/enforce: restricted
                pod-security.kubernetes.io/warn: restricted
            ---
            # In a cluster, a controller creates this account.
            {apiVersion: v1, kind: ServiceAccount, metadata: {name: default}}
            """;

    @TempDir private static Path directory;

    private static ApiServer server;

    @BeforeAll
    static void start() throws IOException {
        server = new ApiServer(directory);
        server.start();
        server.create(Manifests.parse(NAMESPACE).all().stream()).assertSuccess();
        server.define(strimziDefinitions());
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @ParameterizedTest
    @EnumSource
    void the_resources_of_kubernetes_and_strimzi_are_accepted(Installation installation)
            throws IOException {
        var resources = installation.render().all().stream();

        var violations = server.dryRun(resources.filter(it -> !DOWNLOADED.contains(it.group())));

        assertThat(violations).isEmpty();
    }

    /// `.ci/full operators` downloads the definitions and runs this test.
    @Test
    @Tag("by-name")
    void the_resources_of_the_other_operators_are_accepted() throws IOException {
        var definitions = Project.K8S.resolve("target/definitions");
        assumeTrue(Files.exists(definitions), "Run deploy/k8s/download-definitions first");
        server.define(definitions);
        var resources = OPERATORS.render().all().stream();

        var violations = server.dryRun(resources.filter(it -> DOWNLOADED.contains(it.group())));

        assertThat(violations).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "Deployment, gateway,  /spec/template/spec,                 hostNetwrok,  true,  hostNetwrok",
        "Deployment, gateway,  /spec/template/spec/securityContext, runAsNonRoot, false, PodSecurity",
        "Kafka,      winemall, /spec/kafka,                         replica,      3,     replica"
    })
    void a_planted_bug_is_rejected(
            String kind, String name, String pointer, String field, String json, String reason)
            throws IOException {
        var resource = OPERATORS.render().the(kind, name);
        resource.object(pointer).set(field, new JsonMapper().readTree(json));

        var violations = server.dryRun(Stream.of(resource));

        assertThat(violations).anyMatch(line -> line.contains(reason));
    }

    /// Runs Strimzi's generator, which the build has copied.
    private static Path strimziDefinitions() throws IOException {
        var definitions = Files.createDirectory(directory.resolve("strimzi"));
        List<String> command =
                new ArrayList<>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "--class-path=" + Project.K8S.resolve("target/strimzi") + "/*",
                                "io.strimzi.crdgenerator.CrdGenerator",
                                "--target-kube",
                                "1.30+",
                                "--crd-api-version",
                                "v1",
                                "--yaml"));
        for (var model :
                List.of(
                        "kafka.Kafka",
                        "nodepool.KafkaNodePool",
                        "topic.KafkaTopic",
                        "user.KafkaUser")) {
            var file = definitions.resolve(model + ".yaml");
            command.add("io.strimzi.api.kafka.model.%s=%s".formatted(model, file));
        }
        server.run(command.stream()).assertSuccess();
        return definitions;
    }
}
