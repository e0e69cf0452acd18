package com.winemall.local.components;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Properties;

/// The file with the addresses of the running instances, which the gateway reads regularly
/// (`winemall.instances.file`).
final class InstanceRegistry {

    private final Path file;

    InstanceRegistry(MallHome home) {
        this.file = home.running().resolve("instances.properties");
    }

    Path file() {
        return file;
    }

    /// Replaces the addresses of one service.
    void put(String service, List<Integer> ports) {
        var lines = new Properties();
        try {
            if (Files.exists(file)) {
                try (var old = Files.newBufferedReader(file)) {
                    lines.load(old);
                }
            }
            lines.setProperty(
                    service, ports.stream().map(InstanceRegistry::address).collect(joining(",")));
            // Atomic: the gateway reads either the old or the new file.
            var temporary = file.resolveSibling(file.getFileName() + ".new");
            try (var out = Files.newBufferedWriter(temporary)) {
                lines.store(out, null);
            }
            Files.move(
                    temporary,
                    file,
                    StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String address(int port) {
        return "http://127.0.0.1:" + port;
    }
}
