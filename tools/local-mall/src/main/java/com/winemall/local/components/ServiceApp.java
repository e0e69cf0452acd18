package com.winemall.local.components;

import static java.util.function.Function.identity;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.jar.Attributes.Name;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.CRC32;
import java.util.zip.ZipFile;
import tools.jackson.databind.json.JsonMapper;

/// A service's executable jar, extracted as Spring Boot recommends for start caches. In the release
/// archive it is extracted already, and shares its libraries with the other programs.
record ServiceApp(String classPath, String mainClass) {

    private static final JsonMapper JSON = JsonMapper.shared();

    /// The latest build of a module. Extracts the jar again if its content has changed; its
    /// timestamp does not tell, because builds are reproducible.
    ///
    /// @param module its directory in the project
    /// @param runs whether one of its processes runs, perhaps from an older build; its files must
    ///   stay
    static ServiceApp of(MallHome home, String module, boolean runs) {
        var service = Path.of(module).getFileName().toString();
        if (Files.isDirectory(home.build().resolve("programs"))) {
            return ofArchive(home.build(), service);
        }
        var all = home.apps().resolve(service);
        var built = executableJar(home.build().resolve(module));
        var directory = all.resolve(fingerprint(built));
        var stored = directory.resolve("app.json");
        if (Files.exists(stored)) {
            var app = JSON.readValue(stored, ServiceApp.class);
            // Otherwise the project was moved.
            if (app.classPath().startsWith(directory.toString())) {
                return app;
            }
        }
        try {
            MallHome.deleteRecursively(runs ? directory : all);
            var jar = directory.resolve(service + ".jar");
            unpack(built, directory, jar.getFileName().toString(), home.log(service));
            var app = new ServiceApp(classPath(jarsIn(directory, "*.jar"), jar), mainClass(jar));
            JSON.writeValue(stored, app);
            return app;
        } catch (IOException e) {
            throw new UncheckedIOException(service + " cannot be unpacked", e);
        }
    }

    /// The archive keeps two files of each executable jar: the manifest, and the list of libraries.
    private static ServiceApp ofArchive(Path archive, String service) {
        var program = archive.resolve("programs").resolve(service + "-exec");
        try (var manifest = Files.newInputStream(program.resolve(JarFile.MANIFEST_NAME))) {
            var index = Files.readString(program.resolve("BOOT-INF/classpath.idx"));
            var libraries =
                    jarsIn(archive, "*.jar").stream()
                            .filter(jar -> index.contains("/" + jar.getFileName() + "\""))
                            .toList();
            return new ServiceApp(
                    classPath(libraries, jarsIn(archive, service + "-[0-9]*.jar").getFirst()),
                    new Manifest(manifest).getMainAttributes().getValue("Start-Class"));
        } catch (IOException e) {
            throw new UncheckedIOException(service + " is missing in " + archive, e);
        }
    }

    private static List<Path> jarsIn(Path directory, String glob) throws IOException {
        List<Path> jars = new ArrayList<>();
        try (var libraries = Files.newDirectoryStream(directory.resolve("lib"), glob)) {
            libraries.forEach(jars::add);
        }
        return jars;
    }

    /// Returns the executable jar of the version that Maven packaged last. The jars of other
    /// versions stay in `target` until it is cleaned, and all of them have the same timestamp.
    static Path executableJar(Path module) {
        var target = module.resolve("target");
        var lastBuild = new Properties();
        try (var in = Files.newInputStream(target.resolve("maven-archiver/pom.properties"))) {
            lastBuild.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(module + " is not built", e);
        }
        return target.resolve(
                "%s-%s-exec.jar".formatted(module.getFileName(), lastBuild.getProperty("version")));
    }

    private static String fingerprint(Path jar) {
        var sum = new CRC32();
        try (var zip = new ZipFile(jar.toFile())) {
            zip.stream()
                    .forEach(entry ->
                            sum.update(
                                    (entry.getName() + entry.getCrc())
                                            .getBytes(StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Long.toHexString(sum.getValue());
    }

    private static void unpack(Path built, Path directory, String jar, Path log)
            throws IOException {
        var process =
                new ProcessBuilder(
                                JvmLauncher.java(),
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-Djarmode=tools",
                                "-jar",
                                built.toString(),
                                "extract",
                                "--application-filename",
                                jar,
                                "--destination",
                                directory.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(Redirect.appendTo(log.toFile()))
                        .start();
        if (process.onExit().join().exitValue() != 0) {
            throw new IllegalStateException(built + " cannot be unpacked; see " + log);
        }
    }

    /// Jars with many classes come first. While a JVM records its start cache, it searches the
    /// class path in order for each class, with two system calls for each jar. In the order of the
    /// build this takes a sixth of the start.
    private static String classPath(List<Path> libraries, Path jar) {
        var classes = libraries.stream().collect(toMap(identity(), ServiceApp::classes));
        List<Path> jars = new ArrayList<>(libraries);
        jars.sort(
                Comparator.<Path>comparingLong(it -> classes.getOrDefault(it, 0L))
                        .reversed()
                        .thenComparing(Comparator.naturalOrder()));
        jars.add(jar);
        return jars.stream().map(Path::toString).collect(joining(File.pathSeparator));
    }

    private static long classes(Path jar) {
        try (var zip = new ZipFile(jar.toFile())) {
            return zip.stream().filter(entry -> entry.getName().endsWith(".class")).count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String mainClass(Path jar) throws IOException {
        try (var file = new JarFile(jar.toFile())) {
            return file.getManifest().getMainAttributes().getValue(Name.MAIN_CLASS);
        }
    }
}
