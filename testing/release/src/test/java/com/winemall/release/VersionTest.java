package com.winemall.release;

import static com.winemall.release.Project.VERSION;
import static com.winemall.release.Project.find;
import static com.winemall.release.Project.read;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

/// Every file that names the version names that of the root pom. `tools/version` changes them all.
class VersionTest {

    @ParameterizedTest
    @FieldSource("com.winemall.release.Project#MODULES")
    void a_module_has_the_version(String module) {
        var pom = read(module + "/pom.xml");

        assertThat(find("<artifactId>winemall</artifactId>\\s*<version>(.+)<", pom))
                .containsExactly(VERSION);
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = "  ",
            textBlock =
                    """
                    .ci/descriptions/package.json  "winemall-\\w+",\\s*"version": "(.+)"
                    .ci/descriptions/package-lock.json  "winemall-\\w+",\\s*"version": "(.+)"
                    frontend/package.json  "winemall-\\w+",\\s*"version": "(.+)"
                    frontend/package-lock.json  "winemall-\\w+",\\s*"version": "(.+)"
                    deploy/compose/.env.example  WINEMALL_TAG=(.+)
                    deploy/compose/compose.yaml  WINEMALL_TAG:-([^}]+)
                    deploy/compose/small.yaml  WINEMALL_TAG:-([^}]+)
                    deploy/k8s/chart/Chart.yaml  (?m)^(?:version|appVersion): "?([^"\\s]+)
                    docs/reference/asyncapi.yaml  (?m)^ {2}version: "?([^"\\s]+)
                    docs/reference/openapi.yaml  (?m)^ {2}version: "?([^"\\s]+)
                    """)
    void a_file_has_the_version(String file, String pattern) {
        assertThat(find(pattern, read(file))).containsOnly(VERSION);
    }

    @Test
    void the_newest_section_of_the_changelog_is_about_the_version() {
        assertThat(find("(?m)^## (\\d\\S+)", read("CHANGELOG.md"))).startsWith(VERSION);
    }
}
