package com.winemall.wholeshop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.winemall.local.components.MallHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The release archive as a user without privileges installs it: in a read-only directory, and
/// linked from the `PATH`. The home directory is otherwise empty, and its path has a space. Node.js
/// is not usable.
final class UnpackedArchive implements AutoCloseable {

    private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");
    private static final String NOBODY = "65534";

    private final Path root;
    private final Path home;
    private final Path directory;

    UnpackedArchive(Path project) throws IOException {
        var version = new InstalledProgram(project.resolve("tools/version")).run().strip();
        var archive = project.resolve("deploy/archive/target/winemall-" + version + ".tar.gz");
        assumeTrue(Files.exists(archive), "Run mvn -Parchive -Dmaven.test.skip=true package first");
        root = Files.createTempDirectory("winemall-archive-").toRealPath();
        home = Files.createDirectory(root.resolve("Jane Roe"));
        directory = home.resolve("my programs/winemall-" + version);
        // The user may not be allowed to read the checkout.
        Files.copy(archive, home.resolve("download.tar.gz"));
        if (IS_ROOT) {
            InstalledProgram.named("chown").run("-R", NOBODY + ":" + NOBODY, root.toString());
        }
        run(
                """
                mkdir 'my programs' bin
                tar -xzf download.tar.gz -C 'my programs'
                rm download.tar.gz
                chmod -R a-w 'my programs'
                ln -s "../my programs/winemall-%s/mall" bin/mall
                ln -s "$(type -P false)" bin/node
                ln -s "$(type -P false)" bin/npm
                """
                        .formatted(version));
    }

    Path directory() {
        return directory;
    }

    /// The documented default of the data directory.
    Path data() {
        return home.resolve(".local/share/winemall");
    }

    /// Runs a script as the user, with no variables but `HOME` and `PATH`, and returns its output.
    String run(String script) throws IOException {
        List<String> command = new ArrayList<>();
        if (IS_ROOT) {
            command.add(InstalledProgram.named("setpriv").file().toString());
            command.addAll(List.of("--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups"));
        }
        command.addAll(List.of("bash", "-ec", script));
        var builder =
                new ProcessBuilder(command).directory(home.toFile()).redirectErrorStream(true);
        var path = "%s/bin:%s/bin:/usr/bin:/bin".formatted(home, System.getProperty("java.home"));
        builder.environment().clear();
        builder.environment().put("HOME", home.toString());
        builder.environment().put("PATH", path);
        var process = builder.start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        MallExtension.OUT.println(output);
        assertThat(process.onExit().join().exitValue()).as("%s: %s", script, output).isZero();
        return output;
    }

    /// Stops the mall, keeps its logs with those of the other tests, and deletes everything else.
    @Override
    public void close() throws IOException {
        run("mall down; chmod -R u+w 'my programs'");
        MallScript.stopMakingStartCaches(data());
        var kept = Files.createDirectories(Path.of("target/killed-mall/logs/archive"));
        InstalledProgram.named("cp")
                .run("-R", new MallHome(root, data()).logs() + "/.", kept.toString());
        MallHome.deleteRecursively(root);
    }
}
