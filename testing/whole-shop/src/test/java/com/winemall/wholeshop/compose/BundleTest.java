package com.winemall.wholeshop.compose;

import static com.winemall.wholeshop.Documents.find;
import static com.winemall.wholeshop.compose.ComposedMall.project;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Unpacks the Compose bundle outside the project, and runs its scripts against a stub of Docker.
/// [InstallationIT] runs them on an engine.
@EnabledOnOs(OS.LINUX)
class BundleTest {

    /// Has only the image that `LOADED` names, and cannot pull from `down.example`.
    private static final String DOCKER =
            """
            #!/usr/bin/env bash
            case $* in
              "compose config --images")
                echo "localhost/winemall/pgbackrest/postgres:18.6"
                echo "${WINEMALL_REPOSITORY:-registry.example/wines}/all-in-one:${WINEMALL_TAG:-2.9.0}" ;;
              images*) [ "$3" != "${LOADED:-}" ] || echo 0123456789ab ;;
              "pull down.example"*) exit 1 ;;
              *) echo "docker $*" ;;
            esac
            """;

    @TempDir private Path home;
    private Path shop;

    @BeforeEach
    void unpack() throws IOException {
        Files.writeString(home.resolve("docker"), DOCKER);
        shop = Files.createDirectory(home.resolve("my shop"));
        run(
                """
                chmod +x ../docker
                mv "$(WINEMALL_REPOSITORY=registry.example/wines WINEMALL_TAG=2.9.0 \\
                  "$PROJECT"/deploy/compose/make-bundle)" ..
                tar -xpf ../winemall-compose-2.9.0.tar.gz --strip-components=1
                ./make-env admin@shop.example shop.example
                """);
    }

    @Test
    void the_bundle_has_the_compose_files_and_nothing_of_a_shop() {
        assumeTrue(Files.exists(project().resolve(".git")), "the sources are not a Git clone");
        var tracked = run("git -C \"$PROJECT\"/deploy/compose ls-files ':!make-bundle'");

        var packed = run("tar -tf ../*.tar.gz | cut -d / -f 2- | grep -vE '^$|/$|^docs/|^LICENSE'");

        assertThat(packed.lines()).hasSameElementsAs(tracked.lines().toList());
    }

    @Test
    void the_bundle_has_the_documents_that_its_files_refer_to() {
        var named = run("grep -rohE --exclude-dir=docs 'docs/(operations|reference)/[a-z]+.md'");

        assertThat(named.lines()).isNotEmpty().allMatch(it -> Files.exists(shop.resolve(it)));
    }

    @Test
    void the_files_and_a_new_env_are_pinned_to_the_images_of_the_release() {
        var files = run("cat compose.yaml small.yaml");

        assertThat(find("WINEMALL_REPOSITORY:-([^}]+)", files))
                .containsOnly("registry.example/wines");
        assertThat(find("WINEMALL_TAG:-([^}]+)", files)).containsOnly("2.9.0");
        assertThat(run("cat .env").lines()).containsOnlyOnce("WINEMALL_TAG=2.9.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.9.0", "2.8.3", "nightly"})
    void a_missing_image_is_pulled_from_the_registry(String tag) {
        assertThat(run("WINEMALL_TAG=" + tag + " ./get-images").lines())
                .containsExactly(
                        "docker compose build postgres",
                        "docker pull registry.example/wines/all-in-one:" + tag);
    }

    @Test
    void a_loaded_image_is_not_pulled() {
        assertThat(run("LOADED=registry.example/wines/all-in-one:2.9.0 ./get-images"))
                .doesNotContain("pull");
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost/winemall", "down.example/wines"})
    void without_the_image_neither_an_update_nor_a_restore_changes_the_shop(String repository) {
        var env = run("cat .env");

        for (var command : new String[] {"./update 2.9.0", "./restore"}) {
            assertThat(run("! WINEMALL_REPOSITORY=" + repository + " " + command))
                    .contains(repository + "/all-in-one:2.9.0", "docker load")
                    .doesNotContain("docker pull localhost", "compose up", "compose down");
        }
        assertThat(run("cat .env")).isEqualTo(env);
    }

    @Test
    void an_update_to_a_version_that_is_newer_than_the_files_asks_for_its_bundle() {
        var env = run("cat .env");

        assertThat(run("! ./update 2.10.0"))
                .contains("winemall-compose-2.10.0.tar.gz")
                .doesNotContain("docker ");
        assertThat(run("cat .env")).isEqualTo(env);
    }

    /// Runs commands in the shop's directory, and returns both of their streams.
    private String run(String commands) {
        return ComposedMall.run(
                Map.of(
                        "PROJECT", project().toString(),
                        "SHOP", shop.toString(),
                        "PATH", home + ":" + System.getenv("PATH")),
                "bash",
                "-euo",
                "pipefail",
                "-c",
                "unset \"${!WINEMALL_@}\"; exec 2>&1; cd \"$SHOP\"\n" + commands);
    }
}
