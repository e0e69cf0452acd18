package com.winemall.release;

import static com.winemall.release.Project.find;
import static com.winemall.release.Project.read;

import java.nio.file.Path;
import java.util.List;

/// A jar of another project in Maven's local repository.
///
/// @param declared the licences as its pom spells them. If there are several, the user may choose
record Library(Path jar, String group, String artifact, List<String> declared) {

    /// Surefire and Failsafe set this property.
    static final Path REPOSITORY = Path.of(System.getProperty("localRepository"));

    static Library of(Path jar) {
        var version = jar.getParent();
        var artifact = version.getParent();
        var group = REPOSITORY.relativize(artifact.getParent()).toString().replace('/', '.');
        return new Library(jar, group, artifact.getFileName().toString(), declaredIn(version));
    }

    String name() {
        return group + ":" + artifact;
    }

    /// A pom without licences inherits those of its parent.
    private static List<String> declaredIn(Path version) {
        var file = version.getParent().getFileName() + "-" + version.getFileName() + ".pom";
        var pom = read(version.resolve(file)).replaceAll("(?s)<!--.*?-->", "");
        var names = elements("name", String.join("", elements("license", pom)));
        var parent = String.join("", elements("parent", pom));
        if (!names.isEmpty() || parent.isEmpty()) {
            return names;
        }
        return declaredIn(
                REPOSITORY
                        .resolve(elements("groupId", parent).getFirst().replace('.', '/'))
                        .resolve(elements("artifactId", parent).getFirst())
                        .resolve(elements("version", parent).getFirst()));
    }

    private static List<String> elements(String name, String xml) {
        return find("(?s)<%s>\\s*(.*?)\\s*</%s>".formatted(name, name), xml);
    }
}
