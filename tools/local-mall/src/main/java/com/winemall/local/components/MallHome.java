package com.winemall.local.components;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;

/// The files of the local mall.
///
/// @param project directory with the sources, or with the files of an unpacked archive
/// @param build directory with the built jars, which may be those of another version
/// @param directory the directory for everything that the mall writes
public record MallHome(Path project, Path build, Path directory) {

    public MallHome {
        ensureDirectory(directory);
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
        return ensureDirectory(directory().resolve("data"));
    }

    public Path logs() {
        return ensureDirectory(directory().resolve("logs"));
    }

    public Path log(String component) {
        return logs().resolve(component + ".log");
    }

    Path running() {
        return ensureDirectory(directory().resolve("run"));
    }

    /// The file with the [Settings], which marks the directory as a mall's.
    Path settings() {
        return directory().resolve("run/settings.json");
    }

    public Path binaries() {
        return ensureDirectory(directory().resolve("bin"));
    }

    Path apps() {
        return ensureDirectory(directory().resolve("apps"));
    }

    Path startCaches() {
        return ensureDirectory(directory().resolve("start-caches"));
    }

    public Path customers() {
        return directory().resolve("customers.json");
    }

    public boolean isEmpty() {
        try (var files = Files.list(directory)) {
            return files.findAny().isEmpty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Deletes all data.
    public void deleteData() {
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

    /// Writes a file atomically, so that another process reads either the old or the new one.
    static void replace(Path file, Content content) {
        try {
            var directory = ensureDirectory(file.resolveSibling(""));
            var temporary = Files.createTempFile(directory, null, ".new");
            try (var out = Files.newOutputStream(temporary)) {
                content.writeTo(out);
            }
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Path ensureDirectory(Path directory) {
        try {
            return Files.createDirectories(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    interface Content {
        void writeTo(OutputStream out) throws IOException;
    }
}
