package com.winemall.release;

import static com.winemall.release.Project.ROOT;
import static com.winemall.release.Project.VERSION;
import static com.winemall.release.Project.find;
import static com.winemall.release.Project.read;
import static com.winemall.release.Project.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compares the HTTP API, the settings and the migrations with those of the previous release.
/// `.ci/full compatibility` exports that release from Git and runs this test.
@Tag("nightly")
@Tag("compatibility")
class CompatibilityTest {

    private static final Path PREVIOUS = ROOT.resolve("target/previous-release");
    private static final String OPENAPI = "docs/reference/openapi.yaml";

    /// Requests that the baseline accepts, and that are rejected for safety. Each has a row in the
    /// upgrade notes.
    private static final List<String> REJECTED_FOR_SAFETY = List.of();

    @BeforeAll
    static void require_the_previous_release() {
        assertThat(PREVIOUS.resolve("exported")).as("Run .ci/full compatibility").exists();
    }

    /// While a version is being published, the baseline is still the release before it.
    @Test
    void the_baseline_is_the_latest_release() {
        var releases = find("(?m)^## ([\\d.]+)$", read("CHANGELOG.md"));
        var baseline = find("(?m)^## (\\d\\S+)", read(PREVIOUS.resolve("CHANGELOG.md"))).getFirst();

        assertThat(baseline)
                .as("Put the commit of the latest release in testing/release/previous-release.")
                .isIn(releases.subList(0, releases.contains(VERSION) ? 2 : 1));
    }

    @Test
    void api_clients_and_webhook_receivers_keep_working() {
        var changes =
                BreakingChanges.between(
                        yaml(PREVIOUS.resolve(OPENAPI)), yaml(ROOT.resolve(OPENAPI)));

        assertThat(changes)
                .as("Undo these breaking changes of the HTTP API.")
                .isSubsetOf(REJECTED_FOR_SAFETY);
    }

    /// An unknown variable would stop the start of each shop that sets it.
    @Test
    void settings_keep_their_names() {
        var present = settingsOf(ROOT);

        assertThat(settingsOf(PREVIOUS))
                .isNotEmpty()
                .filteredOn(setting -> !present.contains(setting))
                .as("Restore these settings.")
                .isEmpty();
    }

    /// A service rejects a database whose migrations have other checksums than its own.
    @Test
    void released_migrations_are_unchanged() {
        var released =
                Project.files(PREVIOUS)
                        .map(file -> PREVIOUS.relativize(file).toString())
                        .filter(file -> file.matches(".+/src/main/resources/db/.+\\.sql"))
                        .toList();

        assertThat(released)
                .isNotEmpty()
                .filteredOn(file -> !isUnchanged(file))
                .as("Restore these migrations, and add a new one instead.")
                .isEmpty();
    }

    private static List<String> settingsOf(Path project) {
        var resources = project.resolve("libs/settings/src/main/resources");
        return find(
                "(?m)^(\\w\\S+)",
                read(resources.resolve("known-settings.txt"))
                        + read(resources.resolve("script-variables.txt")));
    }

    private static boolean isUnchanged(String file) {
        return Files.exists(ROOT.resolve(file)) && read(file).equals(read(PREVIOUS.resolve(file)));
    }
}
