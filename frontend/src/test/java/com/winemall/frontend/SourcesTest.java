package com.winemall.frontend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.impl.driver.Driver;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks the types of the sources, on the Node.js that comes with Playwright.
@Tag("slow")
class SourcesTest {

    private static boolean hasPackages;

    @BeforeAll
    static void installPackages() throws Exception {
        hasPackages = hasNpm();
        if (hasPackages) {
            run(
                    List.of(
                            "npm",
                            "ci",
                            "--ignore-scripts",
                            "--no-audit",
                            "--no-fund",
                            "--prefer-offline"));
        }
    }

    /// The file is in git, so that the frontend is built without npm, too.
    @Test
    void the_types_of_the_api_are_those_of_the_openapi_document() throws Exception {
        assumeTrue(hasPackages, "Install npm to run openapi-typescript");

        assertThat(Path.of("src/main/web/common/schemas.d.ts"))
                .as("outdated; create it again: npm run --prefix frontend schemas")
                .content(UTF_8)
                .isEqualTo(run("src/test/web/schemas.mjs"));
    }

    @Test
    void the_bounds_of_the_settings_are_those_of_the_openapi_document() throws Exception {
        assumeTrue(hasPackages, "Install npm to read the OpenAPI document");

        assertThat(Path.of("src/main/web/console/settings/bounds.json"))
                .as("outdated; create it again: npm run --prefix frontend schemas")
                .content(UTF_8)
                .isEqualTo(run("src/test/web/bounds.mjs"));
    }

    /// This includes `calls.test-d.ts`, whose wrong calls of the API must not compile.
    @Test
    void sources_have_no_type_errors() throws Exception {
        assumeTrue(hasPackages, "Install npm to check the types");

        assertThat(run("node_modules/.bin/tsc", "--pretty", "false")).isEmpty();
    }

    @Test
    void a_check_that_fails_without_a_word_is_noticed() {
        assertThatThrownBy(() -> run("--eval", "process.exitCode = 3"))
                .hasMessageContaining("exit code");
    }

    private static boolean hasNpm() {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, "npm")));
    }

    private static String run(String script, String... arguments)
            throws IOException, InterruptedException {
        var node = Driver.ensureDriverInstalled(Map.of(), false).driverDir().resolve("node");
        var command = new ArrayList<>(List.of(node.toString(), script));
        command.addAll(List.of(arguments));
        return run(command);
    }

    private static String run(List<String> command) throws IOException, InterruptedException {
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as("exit code of %s:%n%s", command, output).isZero();
        return output;
    }
}
