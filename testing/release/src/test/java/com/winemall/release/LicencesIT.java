package com.winemall.release;

import static com.winemall.release.Project.ROOT;
import static com.winemall.release.Project.VERSION;
import static com.winemall.release.Project.find;
import static com.winemall.release.Project.read;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toCollection;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Checks the licences of what the built jars and the frontend really contain, and that the scan
/// for vulnerabilities knows their native code.
class LicencesIT {

    private static final String HOW_TO_WRITE =
            "mvn verify -pl testing/release -am -Dit=LicencesIT -Dwinemall.licences.write=true";
    private static final String GENERATED = "<!-- The rest is generated: " + HOW_TO_WRITE + " -->";
    private static final String NOT_ALLOWED = "not allowed";

    private static final JsonNode ALLOWED = Project.yaml(Path.of("allowed-licences.yaml"));

    /// The first of these only needs `LICENSE`, and the others need no notice.
    private static final Set<String> WITHOUT_NOTICE =
            Set.of("Apache-2.0", "0BSD", "MIT-0", "Public Domain");

    /// Netty has written their native code itself, so its advisories name these artifacts.
    private static final Set<String> WITH_OWN_NATIVE_CODE =
            Set.of("netty-resolver-dns-native-macos", "netty-transport-native-epoll");

    private static final Path BUNDLE = ROOT.resolve("frontend/target/classes/frontend");

    private static List<Library> libraries = List.of();

    /// A jar is found in the local repository by its name and its size, because several groups have
    /// artifacts of the same name.
    @BeforeAll
    static void find_the_libraries() throws IOException {
        var sizes = sizesOfShippedJars();
        libraries =
                Project.files(Library.REPOSITORY)
                        .filter(file -> sizes.containsKey(nameOf(file)))
                        .filter(file -> sizes.get(nameOf(file)) == file.toFile().length())
                        .map(Library::of)
                        .toList();

        assertThat(sizes.keySet())
                .isNotEmpty()
                .isSubsetOf(libraries.stream().map(library -> nameOf(library.jar())).toList());
    }

    @Test
    void every_library_has_an_allowed_licence() {
        assertThat(libraries)
                .filteredOn(library -> licenceOf(library.declared()).equals(NOT_ALLOWED))
                .as("see testing/release/allowed-licences.yaml")
                .isEmpty();
    }

    @Test
    void an_unknown_or_missing_licence_is_not_allowed() {
        assertThat(licenceOf(List.of("GPL-3.0-only"))).isEqualTo(NOT_ALLOWED);
        assertThat(licenceOf(List.of())).isEqualTo(NOT_ALLOWED);
        assertThat(licenceOf(List.of("LGPL-2.1-only", "EPL-2.0"))).isEqualTo("EPL-2.0");
    }

    @Test
    void a_notice_that_a_licence_demands_is_in_the_jar_or_in_our_file() throws IOException {
        var named = find("([\\w.-]+:[\\w.-]+)", read("NOTICE"));

        Set<String> missing = new TreeSet<>();
        for (var library : libraries) {
            if (!WITHOUT_NOTICE.contains(licenceOf(library.declared()))
                    && !named.contains(library.name())
                    && !hasEntry(library.jar(), "(.*/)?LICENSE(\\.txt|\\.md)?")) {
                missing.add(library.name());
            }
        }

        assertThat(missing).as("add their copyright lines to NOTICE").isEmpty();
    }

    @Test
    void the_pages_serve_the_licence_of_each_library_in_them() {
        var served = read(BUNDLE.resolve("assets/licenses.txt"));

        assertThat(librariesOfPages()).containsKeys("preact", "@noble/curves");
        librariesOfPages()
                .forEach((name, licence) -> {
                    assertThat(licenceOf(List.of(licence))).as(name).isNotEqualTo(NOT_ALLOWED);
                    var texts =
                            Project.files(ROOT.resolve("frontend/node_modules/" + name))
                                    .filter(file -> nameOf(file).startsWith("LICENSE"))
                                    .min((a, b) -> a.getNameCount() - b.getNameCount());
                    assertThat(served).as(name).contains(read(texts.orElseThrow()).strip());
                });
    }

    @Test
    void the_scan_knows_the_native_code_of_each_jar_in_its_present_version() throws IOException {
        Set<String> withNativeCode = new TreeSet<>();
        for (var library : libraries) {
            if (hasEntry(library.jar(), ".*\\.(so|dylib|jnilib|dll)")
                    && !WITH_OWN_NATIVE_CODE.contains(library.artifact())) {
                withNativeCode.add(library.artifact() + "-" + nameOf(library.jar().getParent()));
            }
        }

        assertThat(Project.yaml(Path.of("native-code.json")).findValuesAsText("jar"))
                .as("give each jar's native code its commit in native-code.json")
                .isNotEmpty()
                .hasSameElementsAs(withNativeCode);
    }

    @Test
    void the_list_names_the_base_image() {
        var image = find("ARG BASE_IMAGE=(.+)", read("deploy/images/Dockerfile")).getFirst();

        assertThat(read("THIRD-PARTY.md")).contains("`" + image + "`");
    }

    @Test
    void the_list_is_up_to_date() throws IOException {
        var file = ROOT.resolve("THIRD-PARTY.md");
        var written = read(file);
        var expected = written.substring(0, written.indexOf(GENERATED)) + generated();
        if (Boolean.getBoolean("winemall.licences.write")) {
            Files.writeString(file, expected);
        }

        assertThat(read(file))
                .as("outdated; create it again: %s", HOW_TO_WRITE)
                .isEqualTo(expected);
    }

    /// The list has no versions, so that an update changes it only if a licence changes.
    private static String generated() {
        var text = new StringBuilder(GENERATED + "\n\n## Libraries in the frontend\n\n");
        text.append("| npm package | Licence |\n|---|---|\n");
        librariesOfPages()
                .forEach((name, licence) -> text.append("| %s | %s |\n".formatted(name, licence)));
        text.append(
                "\n## Libraries in the jars\n\n| Group | Licence | Artifacts |\n|---|---|---|\n");
        Map<String, Set<String>> artifacts =
                libraries.stream()
                        .collect(
                                groupingBy(
                                        it -> it.group() + " | " + licenceOf(it.declared()),
                                        TreeMap::new,
                                        mapping(Library::artifact, toCollection(TreeSet::new))));
        artifacts.forEach((group, names) ->
                text.append("| %s | %s |\n".formatted(group, String.join(", ", names))));
        return text.toString();
    }

    private static String licenceOf(List<String> declared) {
        for (var licence : ALLOWED.properties()) {
            var spellings = licence.getValue().valueStream().map(JsonNode::asText);
            if (declared.contains(licence.getKey()) || spellings.anyMatch(declared::contains)) {
                return licence.getKey();
            }
        }
        return NOT_ALLOWED;
    }

    /// Takes the packages from the bundle's source maps, and their licences from npm's lock file.
    /// The maps also name the packages that a library has built into its own code.
    private static Map<String, String> librariesOfPages() {
        var locked = Project.yaml(ROOT.resolve("frontend/package-lock.json")).get("packages");
        Map<String, String> licences = new TreeMap<>();
        Project.files(BUNDLE)
                .filter(file -> nameOf(file).endsWith(".map"))
                .map(Project::read)
                .flatMap(it -> find("node_modules/((?:@[\\w.-]+/)?[\\w.-]+)/", it).stream())
                .forEach(name ->
                        licences.put(
                                name,
                                locked.path("node_modules/" + name).path("license").asText()));
        return licences;
    }

    /// Leaves out our own modules, and the jar that Spring Boot's plugin adds from within itself.
    private static Map<String, Long> sizesOfShippedJars() throws IOException {
        var jars =
                Project.MODULES.stream()
                        .map(module -> ROOT.resolve(module + "/target").toFile().listFiles())
                        .flatMap(files -> files == null ? Stream.empty() : Stream.of(files))
                        .toList();
        Map<String, Long> sizes = new HashMap<>();
        for (var program : jars) {
            if (program.getName().endsWith("-" + VERSION + "-exec.jar")) {
                try (var zip = new ZipFile(program)) {
                    zip.stream()
                            .filter(entry -> entry.getName().matches("BOOT-INF/lib/.+\\.jar"))
                            .forEach(it -> sizes.put(nameOf(Path.of(it.getName())), it.getSize()));
                }
            }
        }
        // The release archive also has the local mall's libraries.
        Project.files(ROOT.resolve("tools/local-mall/target/lib"))
                .forEach(jar -> sizes.put(nameOf(jar), jar.toFile().length()));
        jars.forEach(own -> sizes.remove(own.getName()));
        sizes.keySet().removeIf(name -> name.startsWith("spring-boot-jarmode-tools-"));
        return sizes;
    }

    private static boolean hasEntry(Path jar, String pattern) throws IOException {
        try (var zip = new ZipFile(jar.toFile())) {
            return zip.stream().anyMatch(it -> it.getName().matches(pattern));
        }
    }

    private static String nameOf(Path file) {
        return file.getFileName().toString();
    }
}
