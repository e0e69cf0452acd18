package com.winemall.allinone;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.test.CallRoles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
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
    private static final String CALL = "`((?:GET|POST|PUT|PATCH|DELETE) /[^`? ]*";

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
    void each_decision_is_in_the_index() {
        var listed = find("]\\((\\d{4}-[^)]+)\\)", read(DECISIONS.resolve("README.md")));

        assertThat(listed).containsAll(decisions());
    }

    @Test
    void each_decision_that_is_named_by_its_number_exists() {
        var numbers =
                decisions().stream().map(name -> Integer.valueOf(name.substring(0, 4))).toList();
        var unknown = new ArrayList<String>();
        for (var file : sources("md|java|tsx?|sql|lua|yaml|xml|txt")) {
            // The number can be on the next line of a comment.
            find("\\bADR[\\s/*#-]+(\\d+)", read(file)).stream()
                    .filter(number -> !numbers.contains(Integer.valueOf(number)))
                    .forEach(number -> unknown.add(PROJECT.relativize(file) + ": " + number));
        }

        assertThat(unknown).isEmpty();
    }

    @Test
    void the_calls_of_the_http_api_are_in_its_generated_description() {
        var described = new ArrayList<String>();
        for (var path : openApi().get("paths").entrySet()) {
            for (var method : path.getValue().keySet()) {
                described.add(withoutNames(method.toUpperCase(Locale.ROOT) + " " + path.getKey()));
            }
        }

        var documented =
                rowsOfCalls()
                        .filter(cells -> !cells.getFirst().contains("(WebSocket)"))
                        .flatMap(cells -> find(CALL + ")", cells.getFirst()).stream())
                        .map(DocumentsTest::withoutNames);

        assertThat(documented).isNotEmpty().isSubsetOf(described);
    }

    @Test
    void the_answers_of_the_http_api_are_schemas_of_its_generated_description() {
        var answers =
                find(
                        "(?:20\\d|a page of) `\\[?([A-Z][a-z]\\w*)]?`",
                        read(PROJECT.resolve("docs/http-api.md")));

        assertThat(answers)
                .isNotEmpty()
                .isSubsetOf(openApi().get("components").get("schemas").keySet());
    }

    /// Covers the rows whose column "Who" has only roles, and no words such as "owner".
    @Test
    void the_roles_of_the_http_api_are_those_that_the_services_demand() {
        Map<String, String> demanded =
                CallRoles.lines().stream()
                        .map(line -> line.split(": ", 2))
                        .collect(toMap(line -> withoutNames(line[0]), line -> line[1]));
        var rows =
                rowsOfCalls()
                        .filter(cells -> cells.size() == 3 && cells.get(1).matches("[A-Z, ]+"))
                        .toList();

        assertThat(rows).isNotEmpty();
        for (var cells : rows) {
            var roles = new TreeSet<>(Arrays.asList(cells.get(1).split(", ")));
            roles.add("ADMIN");
            // A query with a value, such as `?scope=all`, can have other roles than its path.
            for (var call : find(CALL + "(?:\\?\\w+=\\w+)?)", cells.getFirst())) {
                assertThat(demanded.getOrDefault(withoutNames(call), "").split(", "))
                        .as(call)
                        .containsExactlyInAnyOrderElementsOf(roles);
            }
        }
    }

    @Test
    void each_documented_metric_is_in_the_code() {
        var inCode =
                sources("java").stream()
                        .filter(file -> file.toString().contains("/src/main/"))
                        .flatMap(file -> find("\"(winemall\\.[a-z.]+)\"", read(file)).stream())
                        .toList();

        var documented =
                read(PROJECT.resolve("docs/observability.md"))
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

    /// Returns the cells of each row of `http-api.md` that begins with a call.
    private static Stream<List<String>> rowsOfCalls() {
        return find(
                        "(?m)^\\| (`(?:GET|POST|PUT|PATCH|DELETE).*) \\|$",
                        read(PROJECT.resolve("docs/http-api.md")))
                .stream()
                .map(row -> List.of(row.split(" \\| ")));
    }

    private static Map<String, Map<String, Map<String, Object>>> openApi() {
        return new Yaml().load(read(PROJECT.resolve("docs/openapi.yaml")));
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
