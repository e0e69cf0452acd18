package com.winemall.local.components;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/// The process in which all services run. Each service reads its settings from a file when it
/// starts, so it can be restarted with other settings.
final class AllInOneProcess {

    /// The port of `com.winemall.allinone.ControlServer`.
    static final int CONTROL_PORT = 8087;

    private static final String SERVICES = InstanceRegistry.address(CONTROL_PORT) + "/services/";

    private final MallHome home;
    private final Component process;
    private final Supplier<List<String>> settings;

    AllInOneProcess(MallHome home, Component process, Supplier<List<String>> settings) {
        this.home = home;
        this.process = process;
        this.settings = settings;
    }

    static Path settingsFile(MallHome home) {
        return home.running().resolve("all-in-one.settings");
    }

    Component process() {
        return process;
    }

    synchronized void start() {
        if (!process.isRunning()) {
            writeSettings();
            process.start();
        }
    }

    /// Restarts one service with its current settings.
    void restart(String service) {
        writeSettings();
        try {
            Probe.send("PUT", SERVICES + service);
        } catch (IOException e) {
            throw new UncheckedIOException(service + " cannot be restarted", e);
        }
    }

    /// `STARTING`, `READY`, `NOT_READY` or `FAILED`.
    String state(String service) {
        try {
            return Probe.send("GET", SERVICES + service);
        } catch (ConnectException _) {
            return "STARTING";
        } catch (IOException _) {
            // The readiness probe takes longer than the timeout, as it does without a database.
            return "NOT_READY";
        }
    }

    private void writeSettings() {
        try {
            Files.write(settingsFile(home), settings.get());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
