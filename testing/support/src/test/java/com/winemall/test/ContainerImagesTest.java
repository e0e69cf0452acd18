package com.winemall.test;

import static com.winemall.test.ContainerBackends.KAFKA;
import static com.winemall.test.ContainerBackends.POSTGRES;
import static com.winemall.test.ContainerBackends.VALKEY;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// The tests on containers have to run on the versions that the shop is deployed with.
class ContainerImagesTest {

    private static final Path ROOT = Path.of("../..");
    private static final String IMAGE = "\\b(?:postgres|apache/kafka|valkey/valkey):[\\w.-]+";

    @Test
    void the_tests_use_the_images_of_compose_and_kubernetes() throws IOException {
        var images =
                find(
                        "(?:image|postgres|kafka|valkey): (?:\\$\\{\\w+:-)?(" + IMAGE + ")",
                        manifests());

        assertThat(images).containsExactlyInAnyOrder(POSTGRES, KAFKA, VALKEY);
    }

    @Test
    void the_tests_use_the_version_of_postgresql_that_its_operator_runs() throws IOException {
        var versions = find("imageName: \\S+/postgresql:([\\d.]+)", manifests());

        assertThat(versions).map(version -> "postgres:" + version).containsExactly(POSTGRES);
    }

    /// In the examples Strimzi runs Kafka, in a version that may differ from that of the image.
    @Test
    void the_workflow_tests_on_each_version_of_kafka_that_is_deployed() throws IOException {
        var ofStrimzi = find("(?s)\nkind: Kafka\n.*?\n    version: (\\S+)", manifests());
        Set<String> deployed = new HashSet<>(Set.of(KAFKA));
        ofStrimzi.forEach(version -> deployed.add("apache/kafka:" + version));

        var tested = find("(?m)^ +- (apache/kafka:\\S+)$", workflow());

        assertThat(ofStrimzi).isNotEmpty();
        assertThat(tested).isEqualTo(deployed);
    }

    @Test
    void the_workflow_pulls_the_images_that_compose_starts() throws IOException {
        var pulled = find("docker pull --quiet (" + IMAGE + ")", workflow());

        assertThat(pulled).containsExactlyInAnyOrder(POSTGRES, KAFKA, VALKEY);
    }

    private static String workflow() throws IOException {
        return Files.readString(ROOT.resolve(".github/workflows/ci.yaml"));
    }

    private static String manifests() throws IOException {
        var all = new StringBuilder();
        for (var directory : Set.of("deploy/compose", "deploy/k8s/chart", "deploy/k8s/examples")) {
            try (var files = Files.newDirectoryStream(ROOT.resolve(directory), "*.yaml")) {
                for (var file : files) {
                    all.append(Files.readString(file));
                }
            }
        }
        return all.toString();
    }

    private static Set<String> find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(it -> it.group(1))
                .collect(toSet());
    }
}
