package com.winemall.javadoc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/// Reads Javadoc from the project's sources with the JDK's parser. An annotation processor would
/// slow down every build, and put the comments into the services' jars.
public final class JavadocReader {

    private static final Pattern BLOCK_TAG = Pattern.compile("(?m)^ *@(?=[a-z])");
    private static final Pattern REFERENCE =
            Pattern.compile("(?<![\\w`])\\[#?([A-Za-z][\\w.#]*)](?![(`])");
    private static final Pattern WRAPPED_LINE = Pattern.compile("(?<=\\S)\n *(?!- )(?=\\S)");

    private final List<Path> sourceRoots;
    private final Set<Class<?>> parsed = new HashSet<>();

    /// By `Outer$Inner`, `Outer#field` or `Outer#method[parameter, names]`, with the package.
    private final Map<String, String> comments = new HashMap<>();

    public JavadocReader(Path project) {
        try (var modules = Files.walk(project, 2)) {
            sourceRoots =
                    modules.map(it -> it.resolve("src/main/java"))
                            .filter(Files::isDirectory)
                            .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Javadoc of(Class<?> type) {
        return find(type, "");
    }

    public Javadoc of(Method method) {
        var parameters = Stream.of(method.getParameters()).map(Parameter::getName).toList();
        return find(method.getDeclaringClass(), "#" + method.getName() + parameters);
    }

    public Javadoc of(Field field) {
        return find(field.getDeclaringClass(), "#" + field.getName());
    }

    private Javadoc find(Class<?> type, String member) {
        var outer = type.getNestHost();
        if (parsed.add(outer)) {
            sourceRoots.stream()
                    .map(root -> root.resolve(outer.getName().replace('.', '/') + ".java"))
                    .filter(Files::exists)
                    .forEach(this::parse);
        }
        return new Javadoc(
                List.of(BLOCK_TAG.split(comments.getOrDefault(type.getName() + member, ""), -1)));
    }

    private void parse(Path source) {
        var compiler = ToolProvider.getSystemJavaCompiler();
        try (var files = compiler.getStandardFileManager(null, null, UTF_8)) {
            // Without this, javac would open every jar of the class path for each file.
            files.setLocation(StandardLocation.CLASS_PATH, List.of());
            var task =
                    (JavacTask)
                            compiler.getTask(
                                    null,
                                    files,
                                    null,
                                    null,
                                    null,
                                    files.getJavaFileObjects(source));
            for (var unit : task.parse()) {
                for (var type : unit.getTypeDecls()) {
                    collect(
                            Trees.instance(task),
                            new TreePath(new TreePath(unit), type),
                            unit.getPackageName() + "." + ((ClassTree) type).getSimpleName());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void collect(Trees trees, TreePath path, String name) {
        comments.put(name, Objects.requireNonNullElse(trees.getDocComment(path), ""));
        if (path.getLeaf() instanceof ClassTree type) {
            for (var member : type.getMembers()) {
                var suffix =
                        switch (member) {
                            case ClassTree it -> "$" + it.getSimpleName();
                            case VariableTree it -> "#" + it.getName();
                            case MethodTree it ->
                                    "#"
                                            + it.getName()
                                            + it.getParameters().stream()
                                                    .map(VariableTree::getName)
                                                    .toList();
                            default -> "#";
                        };
                collect(trees, new TreePath(path, member), name + suffix);
            }
        }
    }

    /// @param blocks the main description, followed by each block tag without its `@`
    public record Javadoc(List<String> blocks) {

        /// The whole main description, as one paragraph.
        public Optional<String> description() {
            return sentence(blocks.getFirst().replaceAll("\\s+", " "));
        }

        /// The first paragraph. Later ones are for maintainers.
        public Optional<String> summary() {
            return sentence(blocks.getFirst().split("\n\n", 2)[0]);
        }

        public Optional<String> param(String name) {
            return blocks.stream()
                    .skip(1)
                    .map(block -> block.split("\\s+", 3))
                    .filter(words -> words[0].equals("param") && words[1].equals(name))
                    .findFirst()
                    .flatMap(words -> sentence(words[2]));
        }

        private static Optional<String> sentence(String text) {
            var unwrapped = WRAPPED_LINE.matcher(text.strip()).replaceAll(" ");
            return Optional.of(REFERENCE.matcher(unwrapped).replaceAll("`$1`"))
                    .filter(it -> !it.isEmpty())
                    .map(it -> Character.toUpperCase(it.charAt(0)) + it.substring(1))
                    .map(it -> it.endsWith(".") ? it : it + ".");
        }
    }
}
