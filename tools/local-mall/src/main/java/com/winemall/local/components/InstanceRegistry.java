package com.winemall.local.components;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
        if (Files.exists(file)) {
            try (var old = Files.newBufferedReader(file)) {
                lines.load(old);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        lines.setProperty(
                service, ports.stream().map(InstanceRegistry::address).collect(joining(",")));
        MallHome.replace(file, out -> lines.store(out, null));
    }

    static String address(int port) {
        return "http://127.0.0.1:" + port;
    }
}
