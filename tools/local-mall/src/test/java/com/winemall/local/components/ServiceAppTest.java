package com.winemall.local.components;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

class ServiceAppTest {

    private static final List<String> VERSIONS = List.of("2.0.0", "2.1.0-SNAPSHOT", "2.1.0");

    @TempDir private Path project;

    /// With `project.build.outputTimestamp`, Spring Boot 4.2's plugin gives that time not only to
    /// the jar's entries, but also to the file.
    @ParameterizedTest
    @FieldSource("VERSIONS")
    void the_jar_of_the_last_build_is_chosen_among_jars_with_one_timestamp(String lastBuilt)
            throws IOException {
        var target = project.resolve("gateway/target");
        var archiver = Files.createDirectories(target.resolve("maven-archiver"));
        Files.writeString(archiver.resolve("pom.properties"), "version=" + lastBuilt);
        for (var version : VERSIONS) {
            var jar = Files.createFile(target.resolve("gateway-" + version + "-exec.jar"));
            Files.setLastModifiedTime(jar, FileTime.fromMillis(0));
        }

        assertThat(ServiceApp.executableJar(project.resolve("gateway")))
                .isEqualTo(target.resolve("gateway-" + lastBuilt + "-exec.jar"));
    }

    @Test
    void a_module_that_was_never_packaged_is_named() {
        assertThatThrownBy(() -> ServiceApp.executableJar(project.resolve("gateway")))
                .hasMessageEndingWith("gateway is not built");
    }
}
