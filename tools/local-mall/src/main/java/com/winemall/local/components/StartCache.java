package com.winemall.local.components;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/// The classes that an application loads, parsed and linked once for all its later starts (class
/// data sharing). A start without a cache lists its classes, and the cache is made from that list.
final class StartCache {

    /// Lists of classes end with this.
    private static final String LIST = ".classes";

    private final MallHome home;
    private final String application;
    private final List<String> options;
    private final Path directory;
    private final Path cache;

    /// @param options the JVM options, ending with the class path. Different options, jars or JVMs
    ///   need separate caches.
    StartCache(MallHome home, String application, List<String> options) {
        this.home = home;
        this.application = application;
        this.options = options;
        this.directory = home.startCaches().resolve(application).resolve(fingerprint(options));
        this.cache = directory.resolve("classes.jsa");
    }

    /// Further options, which use the cache, or list the classes for it.
    List<String> use() {
        if (Files.exists(cache)) {
            return List.of(
                    "-XX:SharedArchiveFile=" + cache,
                    // Mapped where it was made, it is not rewritten, and processes share its
                    // memory.
                    "-XX:+UnlockDiagnosticVMOptions",
                    "-XX:ArchiveRelocationMode=0");
        }
        replaceOlderCaches(home.startCaches().resolve(application), directory);
        return List.of("-XX:DumpLoadedClassList=" + directory.resolve("%p" + LIST));
    }

    /// Synchronized, because two processes of one application may be started at the same time.
    private static synchronized void replaceOlderCaches(Path all, Path current) {
        if (Files.notExists(current)) {
            MallHome.deleteRecursively(all);
            MallHome.ensureDirectory(current);
        }
    }

    /// Starts a JVM with the lowest priority that makes the cache and ends, if classes are listed
    /// and there is no cache yet. It continues if this process ends.
    void makeInBackground() {
        var name = "start-cache-" + application;
        var maker = new ProcessFile(home, name);
        if (Files.exists(cache) || Files.notExists(directory) || maker.process().isPresent()) {
            return;
        }
        // The cache gets its final name when it is complete.
        var script = "nice -n 19 \"$@\" && mv \"$0.new\" \"$0\"";
        List<String> command =
                new ArrayList<>(List.of("sh", "-c", script, cache.toString(), JvmLauncher.java()));
        command.addAll(options);
        try {
            command.addAll(
                    List.of(
                            "-Xshare:dump",
                            "-XX:+AOTClassLinking",
                            "-XX:SharedClassListFile=" + currentClassList(),
                            "-XX:SharedArchiveFile=" + cache + ".new"));
            var log = Redirect.to(home.log(name).toFile());
            var process =
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(log)
                            .start();
            maker.write(process.toHandle());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// A copy of the longest list, without a last line that its JVM is still writing.
    private Path currentClassList() throws IOException {
        try (var files = Files.list(directory)) {
            var longest =
                    files.filter(file -> file.toString().endsWith(LIST))
                            .max(Comparator.comparingLong(file -> file.toFile().length()));
            var text = longest.isPresent() ? Files.readString(longest.get()) : "";
            return Files.writeString(
                    directory.resolve("list"), text.substring(0, text.lastIndexOf('\n') + 1));
        }
    }

    /// The JVM ignores a cache if a jar has another size or time of modification.
    private static String fingerprint(List<String> options) {
        var all = new StringBuilder(System.getProperty("java.vm.version")).append(options);
        for (var jar : options.getLast().split(File.pathSeparator, -1)) {
            var file = new File(jar);
            all.append(file.lastModified()).append(' ').append(file.length());
        }
        return UUID.nameUUIDFromBytes(all.toString().getBytes(UTF_8)).toString();
    }
}
