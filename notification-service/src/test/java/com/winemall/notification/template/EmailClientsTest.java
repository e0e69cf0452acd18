package com.winemall.notification.template;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// How the HTML of all templates looks in email clients.
class EmailClientsTest {

    private static final Pattern COLOUR = Pattern.compile("#[0-9a-f]{6}");

    /// Prints what one of the common email clients does not support.
    private static final String CHECK =
            """
            import { readFileSync } from "node:fs";
            import { caniemail } from "caniemail";
            const clients = ["applemail.*", "gmail.*", "outlook.*", "samsung-email.*", "thunderbird.*"];
            const { issues } = caniemail({ clients, html: readFileSync("emails.html", "utf8") });
            console.log([...issues.errors.values()].flat().map(({ title }) => title).join("\\n"));
            """;

    @Test
    void emails_have_the_colours_of_the_pages() throws IOException {
        var ofPages =
                colours(Files.readString(Path.of("../frontend/src/main/web/common/tokens.css")));

        assertThat(colours(templates())).isNotEmpty().isSubsetOf(ofPages);
    }

    /// By the data of caniemail.com. Needs npm. Without `<body>`, the outer table has the same
    /// background; without `role`, screen readers announce that table; without `white-space`, the
    /// lines of a message from staff run together; without `word-break`, which only Windows Email
    /// lacks, a ballot's receipt stays on one long line.
    @Test
    @Tag("nightly")
    void common_email_clients_support_what_the_templates_use() throws Exception {
        var directory = Files.createDirectories(Path.of("target/caniemail"));
        Files.writeString(directory.resolve("emails.html"), templates());
        Files.writeString(directory.resolve("check.mjs"), CHECK);
        run(
                directory,
                "npm",
                "install",
                "--prefix=.",
                "--ignore-scripts",
                "--no-audit",
                "--prefer-offline",
                "caniemail@1.0.5");

        assertThat(run(directory, "node", "check.mjs").lines().distinct())
                .containsExactlyInAnyOrder(
                        "<body> element", "role attribute", "white-space", "word-break");
    }

    private static List<String> colours(String text) {
        return COLOUR.matcher(text).results().map(MatchResult::group).distinct().toList();
    }

    private static String templates() throws IOException {
        var all = new StringBuilder();
        try (var files = Files.walk(Path.of("src/main/resources/email"))) {
            for (var file : files.filter(it -> it.toString().endsWith(".html")).toList()) {
                all.append(StyleInliner.inline(Files.readString(file)).replace("{{<", "{{"));
            }
        }
        return all.toString();
    }

    private static String run(Path directory, String... command) throws Exception {
        var process =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
