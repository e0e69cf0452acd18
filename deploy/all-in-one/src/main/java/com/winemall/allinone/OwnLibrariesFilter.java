package com.winemall.allinone;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;

/// Applies only auto-configurations of libraries that the service has when it runs alone. On the
/// shared class path every service would otherwise also get the JPA, Redis and gateway of the
/// others.
final class OwnLibrariesFilter implements AutoConfigurationImportFilter, EnvironmentAware {

    /// The property that names the list of a service's libraries on the class path.
    static final String LIBRARIES = "all-in-one.libraries";

    private static final Map<String, String> JARS = new ConcurrentHashMap<>();

    private Set<String> libraries = Set.of();

    @Override
    public void setEnvironment(Environment environment) {
        libraries = librariesIn(environment.getRequiredProperty(LIBRARIES));
    }

    @Override
    public boolean[] match(@Nullable String[] classes, AutoConfigurationMetadata metadata) {
        var matches = new boolean[classes.length];
        for (int i = 0; i < classes.length; i++) {
            var name = classes[i];
            matches[i] = name != null && libraries.contains(jarOf(name));
        }
        return matches;
    }

    /// The file names in `BOOT-INF/classpath.idx` of the service's own jar.
    private static Set<String> librariesIn(String index) {
        var stream = OwnLibrariesFilter.class.getClassLoader().getResourceAsStream(index);
        try (var lines =
                new BufferedReader(
                        new InputStreamReader(
                                Objects.requireNonNull(stream, index), StandardCharsets.UTF_8))) {
            return lines.lines()
                    .map(line -> line.substring(line.lastIndexOf('/') + 1, line.length() - 1))
                    .collect(Collectors.toSet());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The name of the jar that contains a class, whether the jar is on the class path or inside
    /// another jar.
    private static String jarOf(String type) {
        return JARS.computeIfAbsent(type, _ -> jarWith(type.replace('.', '/')));
    }

    private static String jarWith(String path) {
        var file = path + ".class";
        var resource = OwnLibrariesFilter.class.getClassLoader().getResource(file);
        if (resource == null) {
            // Some libraries list a nested class by its canonical name.
            return jarWith(path.replaceFirst("/([^/]+)$", "\\$$1"));
        }
        var jar = resource.toString().replace("!/" + file, "");
        return jar.substring(jar.lastIndexOf('/') + 1);
    }
}
