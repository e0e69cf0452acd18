package com.winemall.local.command;

import com.winemall.local.components.MallHome;
import com.winemall.local.components.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Says which mall a command is for. The start scripts pass this in system properties.
final class Invocation {

    /// A checkout, or the directory `libexec` of an unpacked archive.
    static final String PROJECT = "winemall.project";

    /// The data directory, if it is not the project's `.winemall`.
    static final String DATA = "winemall.data";

    /// How the user has called the script.
    static final String COMMAND = "winemall.command";

    private Invocation() {}

    /// Applies the option `--data`.
    static void useData(Path directory) {
        var word = directory.toString();
        var quoted = word.matches("[\\w./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
        System.setProperty(COMMAND, command("--data " + quoted));
        System.setProperty(DATA, word);
    }

    /// Returns what the user has to type to run a command on this mall.
    static String command(String arguments) {
        return System.getProperty(COMMAND, "./mall") + " " + arguments;
    }

    /// @throws CommandFailedException if the data directory cannot be used
    static MallHome home() {
        var project = Path.of(System.getProperty(PROJECT, ".")).toAbsolutePath();
        var data = System.getProperty(DATA);
        return data == null ? MallHome.of(project) : claim(project, Path.of(data));
    }

    /// A directory with other files is rejected, because `up --fresh` would delete its `data`.
    private static MallHome claim(Path project, Path data) {
        var home = new MallHome(project, writable(data));
        if (Settings.load(home).isEmpty()) {
            if (!home.isEmpty()) {
                throw unusable(data, "it has other files");
            }
            Settings.DEFAULT.save(home);
        }
        return home;
    }

    private static Path writable(Path data) {
        // Class paths, Kafka's settings and SQLite's URLs give these characters a meaning.
        if (data.toAbsolutePath().toString().matches("(?s).*[:,?].*")) {
            throw unusable(data, "its path has a colon, comma or question mark");
        }
        try {
            var directory = Files.createDirectories(data.toAbsolutePath()).toRealPath();
            if (!Files.isWritable(directory)) {
                throw unusable(data, "it is read-only");
            }
            return directory;
        } catch (IOException e) {
            throw unusable(data, "it cannot be created (" + e + ")");
        }
    }

    private static CommandFailedException unusable(Path data, String reason) {
        return new CommandFailedException(
                "%s cannot hold the mall's data: %s. Choose another directory with --data."
                        .formatted(data, reason));
    }
}
