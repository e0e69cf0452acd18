package com.winemall.local.parts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;

/// The files of the local mall.
///
/// @param project directory with the sources
/// @param build directory with the built jars, which may be those of another version
/// @param directory the directory for everything that the mall writes
public record MallHome(Path project, Path build, Path directory) {

    public MallHome {
        made(directory);
    }

    public MallHome(Path project, Path directory) {
        this(project, project, directory);
    }

    /// `.winemall/` in the project's directory.
    public static MallHome of(Path project) {
        return new MallHome(project, project.resolve(".winemall"));
    }

    /// Kept by `down` and `kill`, deleted by `--fresh`.
    public Path data() {
        return made(directory().resolve("data"));
    }

    public Path logs() {
        return made(directory().resolve("logs"));
    }

    public Path log(String part) {
        return logs().resolve(part + ".log");
    }

    Path running() {
        return made(directory().resolve("run"));
    }

    public Path binaries() {
        return made(directory().resolve("bin"));
    }

    Path apps() {
        return made(directory().resolve("apps"));
    }

    Path startCaches() {
        return made(directory().resolve("start-caches"));
    }

    public Path customers() {
        return directory().resolve("customers.json");
    }

    /// Deletes all data.
    public void forgetData() {
        deleteRecursively(data());
    }

    public static void deleteRecursively(Path directory) {
        if (Files.notExists(directory)) {
            return;
        }
        try (var files = Files.walk(directory)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Path made(Path directory) {
        try {
            return Files.createDirectories(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
