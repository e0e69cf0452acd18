package com.winemall.release;

import static com.winemall.release.Project.ROOT;
import static com.winemall.release.Project.find;
import static com.winemall.release.Project.read;
import static com.winemall.release.Project.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Compares the sources with what the script `freeze` has kept of each release. `CHANGELOG.md` says
/// what stays compatible.
class CompatibilityTest {

    private static final Path KEPT = Path.of("kept");

    static List<Path> releases() {
        return Project.files(KEPT).map(file -> file.subpath(0, 2)).distinct().toList();
    }

    @Test
    void each_release_of_the_changelog_is_kept() {
        var released = find("(?m)^## ([\\d.]+)$", read("CHANGELOG.md"));

        assertThat(releases())
                .as("run testing/release/freeze")
                .containsExactlyInAnyOrderElementsOf(released.stream().map(KEPT::resolve).toList());
    }

    @ParameterizedTest
    @MethodSource("releases")
    void its_clients_and_its_receivers_of_webhooks_keep_working(Path release) {
        var released = yaml(release.resolve("openapi.yaml"));
        var current = yaml(ROOT.resolve("docs/openapi.yaml"));

        assertThat(BreakingChanges.between(released, current)).isEmpty();
    }

    /// A variable that is no longer known would stop the start of each shop that sets it. A retired
    /// one causes only a warning.
    @ParameterizedTest
    @MethodSource("releases")
    void its_settings_are_still_known(Path release) {
        var lists =
                read("libs/settings/src/main/resources/known-settings.txt")
                        + read("libs/settings/src/main/resources/retired-settings.txt")
                        + read("libs/settings/src/main/resources/script-variables.txt");

        assertThat(read(release.resolve("settings.txt")).lines())
                .isNotEmpty()
                .isSubsetOf(find("(?m)^(\\w\\S+)", lists));
    }

    /// A service refuses a database whose migrations have other checksums than its own.
    @ParameterizedTest
    @MethodSource("releases")
    void its_migrations_and_its_messages_are_unchanged(Path release)
            throws IOException, NoSuchAlgorithmException {
        var lines = Files.readAllLines(release.resolve("files.sha256"));

        List<String> changed = new ArrayList<>();
        for (var line : lines) {
            var checksumAndFile = line.split(" +", 2);
            if (!checksumOf(checksumAndFile[1]).equals(checksumAndFile[0])) {
                changed.add(checksumAndFile[1]);
            }
        }

        assertThat(lines).isNotEmpty();
        assertThat(changed).as("released files; restore them, and add a new file").isEmpty();
    }

    private static String checksumOf(String file) throws IOException, NoSuchAlgorithmException {
        var content = Files.readAllBytes(ROOT.resolve(file));
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
    }
}
