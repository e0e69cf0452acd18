package com.winemall.frontend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Files that import each other in a circle cannot be understood one by one, and whether their
/// constants exist yet depends on which of them is loaded first. Imports of types and `import()`
/// count, too.
class ImportsTest {

    private static final Pattern IMPORT =
            Pattern.compile("\\b(?:from|import)[\\s(]*\"(\\.[^\"]*)\"");

    @Test
    void no_files_import_each_other_in_a_circle() throws IOException {
        assertThat(circlesIn(Path.of("src/main/web"))).isEmpty();
    }

    @Test
    void a_circle_is_found_whatever_kinds_of_import_it_has(@TempDir Path sources)
            throws IOException {
        var a = Files.writeString(sources.resolve("a.ts"), "import type { B } from \"./b\";");
        var b = Files.writeString(sources.resolve("b.tsx"), "await import(\"./c\");");
        var directory = Files.createDirectory(sources.resolve("c"));
        var c = Files.writeString(directory.resolve("index.ts"), "export * from \"../a\";");

        assertThat(circlesIn(sources)).containsExactly(List.of(a, b, c));
    }

    private static List<List<Path>> circlesIn(Path directory) throws IOException {
        List<List<Path>> circles = new ArrayList<>();
        Set<Path> visited = new HashSet<>();
        try (var files = Files.walk(directory)) {
            for (var file :
                    files.filter(it -> it.toString().matches(".*\\.tsx?")).sorted().toList()) {
                visit(file, new ArrayList<>(), visited, circles);
            }
        }
        return circles;
    }

    /// @param importers the chain of files whose imports have led to this one
    private static void visit(
            Path file, List<Path> importers, Set<Path> visited, List<List<Path>> circles)
            throws IOException {
        if (importers.contains(file)) {
            circles.add(List.copyOf(importers.subList(importers.indexOf(file), importers.size())));
        } else if (visited.add(file)) {
            importers.add(file);
            for (var imported : importsOf(file)) {
                visit(imported, importers, visited, circles);
            }
            importers.removeLast();
        }
    }

    private static List<Path> importsOf(Path file) throws IOException {
        return IMPORT.matcher(Files.readString(file))
                .results()
                .flatMap(name ->
                        Stream.of(".ts", ".tsx", ".d.ts", "/index.ts", "/index.tsx")
                                .map(ending -> file.resolveSibling(name.group(1) + ending)))
                .map(Path::normalize)
                .filter(Files::isRegularFile)
                .toList();
    }
}
