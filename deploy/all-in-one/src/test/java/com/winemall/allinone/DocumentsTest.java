package com.winemall.allinone;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/// Compares the Markdown documents with each other and with the code. [KnownSettingsTest] does that
/// for the settings.
class DocumentsTest {

    private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();
    private static final Path DECISIONS = PROJECT.resolve("docs/decisions");
    private static final Pattern NOT_SOURCES =
            Pattern.compile("target|node_modules|backups|\\.(?!ci$|github$).*");
    private static final List<Path> SOURCES = sourcesIn(PROJECT).toList();

    @Test
    void each_relative_link_leads_to_a_file_and_to_a_heading_in_it() {
        var broken = new ArrayList<String>();
        for (var document : sources("md")) {
            var prose = withoutCodeBlocks(document).replaceAll("`[^`\n]*`", "");
            find("(?:]\\(|src=\"|href=\")(?!\\w+:)([^)\"\\s]+)", prose).stream()
                    .filter(link -> !leadsSomewhere(document, link))
                    .forEach(link -> broken.add(PROJECT.relativize(document) + ": " + link));
        }

        assertThat(sources("md")).contains(PROJECT.resolve("README.md"));
        assertThat(broken).isEmpty();
    }

    @Test
    void the_readme_shows_the_saga_as_its_source_defines_it() {
        var source =
                PROJECT.resolve("order-orchestrator/src/main/java/com/winemall/orchestrator")
                        .resolve("saga/PlaceOrderSaga.java");
        var defined =
                find("(?s)\n( {4}private static List<Stage> stages\\(.*?\n {4}}\n)", read(source));

        var shown = find("(?s)```java\n(.*?)```", read(PROJECT.resolve("README.md")));

        assertThat(shown).hasSize(1).containsExactly(defined.getFirst().indent(-4));
    }

    @Test
    void each_decision_is_in_the_index() {
        var listed = find("]\\((\\d{4}-[^)]+)\\)", read(DECISIONS.resolve("README.md")));

        assertThat(listed).containsAll(decisions());
    }

    /// A released migration cannot be edited, so the index says where its numbers lead.
    @Test
    void each_decision_that_is_named_by_its_number_exists() {
        var numbers = decisions().stream().map(DocumentsTest::numberOf).toList();
        var redirected =
                find("(?m)^\\| ([\\d, ]+) \\| \\[", read(DECISIONS.resolve("README.md"))).stream()
                        .flatMap(cell -> Stream.of(cell.split(", ")))
                        .toList();
        var scripts = SOURCES.stream().filter(file -> !file.getFileName().toString().contains("."));
        var files = sources("md|java|m?js|tsx?|sql|lua|yaml|xml|txt|sh|properties").stream();
        var unknown = new ArrayList<String>();
        for (var file : Stream.concat(files, scripts).toList()) {
            boolean isMigration = file.getFileName().toString().matches("V\\d+__.*\\.sql");
            // The number can be on the next line of a comment.
            find("\\bADR[\\s/*#-]+(\\d+)", read(file)).stream()
                    .filter(number -> !numbers.contains(number))
                    .filter(number -> !(isMigration && redirected.contains(number)))
                    .forEach(number -> unknown.add(PROJECT.relativize(file) + ": " + number));
        }

        assertThat(unknown).isEmpty();
        assertThat(numbers).noneMatch(redirected::contains);
    }

    @Test
    void a_link_that_names_a_decision_by_its_number_leads_to_that_decision() {
        var link = Pattern.compile("\\[ADR (\\d+)]\\((?:[^)]*/)?([^)]+)\\)");

        assertThat(sources("md").stream().flatMap(file -> link.matcher(read(file)).results()))
                .isNotEmpty()
                .allSatisfy(it -> assertThat(numberOf(it.group(2))).isEqualTo(it.group(1)));
    }

    @Test
    void the_endpoints_that_the_guide_and_the_descriptions_name_are_operations() {
        var described = new ArrayList<String>();
        for (var path : openApi().get("paths").entrySet()) {
            for (var method : path.getValue().keySet()) {
                described.add(withoutNames(method.toUpperCase(Locale.ROOT) + " " + path.getKey()));
            }
        }

        var named = find("`((?:GET|POST|PUT|PATCH|DELETE) /api/[^`? ]*)", guideAndDescriptions());

        assertThat(named.stream().map(DocumentsTest::withoutNames))
                .isNotEmpty()
                .isSubsetOf(described);
    }

    @Test
    void the_paths_that_the_runbook_calls_are_described() {
        var runbook =
                read(PROJECT.resolve("docs/operations/runbook.md")).replaceAll("<[a-z ]+>", "{id}");

        var called = find("\\b(?:ask|post) '?(/api/[^`'?\\s]*)", runbook);

        assertThat(called.stream().map(DocumentsTest::withoutNames))
                .isNotEmpty()
                .isSubsetOf(
                        openApi().get("paths").keySet().stream()
                                .map(DocumentsTest::withoutNames)
                                .toList());
    }

    @Test
    void the_responses_of_the_http_api_are_schemas_of_its_generated_description() {
        var responses =
                find(
                        "`([A-Z][a-z]+[A-Z]\\w*)`",
                        read(PROJECT.resolve("docs/reference/http-api.md")));

        assertThat(responses)
                .isNotEmpty()
                .isSubsetOf(openApi().get("components").get("schemas").keySet());
    }

    /// The integration tests check that each operation declares the codes that it returns. This
    /// finds misspelt codes, wrong statuses, and codes that no operation declares.
    @Test
    void the_problem_codes_of_the_api_are_those_of_the_services() {
        var definition = Pattern.compile("new Problem\\(\\s*\"(\\w+)\",\\s*(\\d+)");
        var defined =
                sources("java").stream()
                        .filter(file -> file.toString().contains("/src/main/"))
                        .flatMap(file -> definition.matcher(read(file)).results())
                        .map(it -> it.group(2) + " " + it.group(1))
                        .collect(toSet());
        var document = read(PROJECT.resolve("docs/reference/openapi.yaml"));

        var declared = find("(?m)^ +- (\\d{3} [A-Z_]+)$", document);

        assertThat(declared).isNotEmpty().isSubsetOf(defined);
        assertThat(defined)
                .allSatisfy(problem ->
                        assertThat(document.contains("`" + problem.substring(4) + "`"))
                                .as("whether an operation declares %s", problem)
                                .isTrue());
    }

    @Test
    void each_documented_metric_is_in_the_code() {
        var inCode =
                sources("java").stream()
                        .filter(file -> file.toString().contains("/src/main/"))
                        .flatMap(file -> find("\"(winemall\\.[a-z.]+)\"", read(file)).stream())
                        .toList();

        var documented =
                read(PROJECT.resolve("docs/operations/observability.md"))
                        .split("\n## Metrics\n", 2)[1]
                        .split("\n## ", 2)[0];

        assertThat(find("`(winemall\\.[a-z.]+)`", documented)).isNotEmpty().isSubsetOf(inCode);
    }

    private static boolean leadsSomewhere(Path document, String link) {
        var parts = link.split("#", 2);
        var file = parts[0].isEmpty() ? document : document.resolveSibling(parts[0]);
        boolean namesHeading = parts.length == 2 && file.toString().endsWith(".md");
        return Files.exists(file) && (!namesHeading || anchors(file).contains(parts[1]));
    }

    /// Returns the anchors that GitHub gives to the headings.
    private static List<String> anchors(Path document) {
        return find("(?m)^#+ (.*)", withoutCodeBlocks(document)).stream()
                .map(heading -> heading.toLowerCase(Locale.ROOT))
                .map(heading -> heading.replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-'))
                .toList();
    }

    private static String withoutCodeBlocks(Path document) {
        return read(document).replaceAll("(?s)```.*?```", "");
    }

    private static List<String> decisions() {
        return SOURCES.stream()
                .filter(file -> file.startsWith(DECISIONS) && !file.endsWith("README.md"))
                .map(file -> file.getFileName().toString())
                .filter(name -> name.endsWith(".md"))
                .toList();
    }

    private static String numberOf(String decision) {
        return decision.replaceAll("^0*|-.*", "");
    }

    /// Leaves out the guide's last section, whose calls are those of the simulators.
    private static String guideAndDescriptions() {
        var guide =
                read(PROJECT.resolve("docs/reference/http-api.md")).split("\n## Simulators", 2)[0];
        return guide + openApi().get("paths");
    }

    private static Map<String, Map<String, Map<String, Object>>> openApi() {
        return new Yaml().load(read(PROJECT.resolve("docs/reference/openapi.yaml")));
    }

    /// Leaves out the names of path variables, which clients do not see.
    private static String withoutNames(String call) {
        return call.replaceAll("\\{\\w+}", "{}");
    }

    private static List<Path> sources(String extensions) {
        var name = Pattern.compile(".*\\.(" + extensions + ")").asMatchPredicate();
        return SOURCES.stream().filter(file -> name.test(file.toString())).toList();
    }

    private static Stream<Path> sourcesIn(Path directory) {
        try (var entries = Files.list(directory)) {
            return entries
                    .filter(entry -> !NOT_SOURCES.matcher(entry.getFileName().toString()).matches())
                    .toList()
                    .stream()
                    .flatMap(entry ->
                            Files.isDirectory(entry) ? sourcesIn(entry) : Stream.of(entry));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the first group of each match.
    private static List<String> find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(it -> it.group(1)).toList();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
