package com.winemall.pages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// The console translates the rules of the audit by their English sentences, which are in the
/// sources of all services.
class AuditRulesTest {

    private static final String TEXT = "\\s*((?:\"[^\"]+\"(?:\\s*\\+\\s*)?)*)";
    private static final Pattern INVARIANT =
            Pattern.compile("new (?:Invariant|CopyRule)\\(" + TEXT);
    private static final Pattern RULE = Pattern.compile("new Rule\\(" + TEXT);

    /// In a class that makes its `Check` itself.
    private static final Pattern CONSTANT = Pattern.compile("String (?:NAME|SENTENCE) =" + TEXT);

    private static final Pattern OWN_CHECK =
            Pattern.compile("implements Comparison|Check\\.of\\(\\s*[A-Z]");

    @Test
    void every_rule_has_a_korean_text_and_every_text_a_rule() throws IOException {
        var translated =
                Files.readAllLines(Path.of("src/main/web/console/auditRules.json")).stream()
                        .map(line -> line.split("\"", -1))
                        .filter(parts -> parts.length > 3 && parts[3].matches(".*\\p{IsHangul}.*"))
                        .map(parts -> parts[1])
                        .toList();

        List<String> rules = new ArrayList<>();
        for (var file : sourcesOfServices()) {
            var source = Files.readString(file);
            rules.addAll(sentences(file.endsWith("audit/Rule.java") ? RULE : INVARIANT, source));
            if (OWN_CHECK.matcher(source).find()) {
                var own = sentences(CONSTANT, source);
                assertThat(own).as("the constant SENTENCE of %s", file).isNotEmpty();
                rules.addAll(own);
            }
        }

        assertThat(translated).containsExactlyInAnyOrderElementsOf(rules);
    }

    private static List<Path> sourcesOfServices() throws IOException {
        List<Path> sources = new ArrayList<>();
        try (var services = Files.newDirectoryStream(Path.of(".."), "*-{service,orchestrator}")) {
            for (var service : services) {
                try (var files = Files.walk(service.resolve("src/main/java"))) {
                    files.filter(Files::isRegularFile).forEach(sources::add);
                }
            }
        }
        return sources;
    }

    /// Without the grace period, which the console translates by itself.
    private static List<String> sentences(Pattern where, String source) {
        return where.matcher(source)
                .results()
                .map(found -> found.group(1).replaceAll("\"\\s*\\+\\s*|\"", ""))
                .map(sentence -> sentence.replaceFirst(" \\(grace .*", ""))
                .toList();
    }
}
