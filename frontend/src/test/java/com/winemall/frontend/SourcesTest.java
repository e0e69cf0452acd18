package com.winemall.frontend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks the types of the sources, and the files that are generated from the OpenAPI document.
@Tag("slow")
class SourcesTest {

    @Test
    void the_types_of_the_api_are_those_of_the_openapi_document() throws Exception {
        assertThat(Path.of("src/main/web/common/schemas.d.ts"))
                .as("outdated; create it again: npm run --prefix frontend schemas")
                .content(UTF_8)
                .isEqualTo(run("node", "src/test/web/schemas.mjs"));
    }

    @Test
    void the_bounds_of_the_settings_are_those_of_the_openapi_document() throws Exception {
        assertThat(Path.of("src/main/web/console/settings/bounds.json"))
                .as("outdated; create it again: npm run --prefix frontend schemas")
                .content(UTF_8)
                .isEqualTo(run("node", "src/test/web/bounds.mjs"));
    }

    /// This includes `calls.test-d.ts`, whose wrong calls of the API must not compile.
    @Test
    void sources_have_no_type_errors() throws Exception {
        assertThat(run("node_modules/.bin/tsc", "--pretty", "false")).isEmpty();
    }

    @Test
    void a_check_that_fails_without_a_word_is_noticed() {
        assertThatThrownBy(() -> run("node", "--eval", "process.exitCode = 3"))
                .hasMessageContaining("exit code");
    }

    private static String run(String... command) throws IOException, InterruptedException {
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as("exit code of %s:%n%s", List.of(command), output).isZero();
        return output;
    }
}
