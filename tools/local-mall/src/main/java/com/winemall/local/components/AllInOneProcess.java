package com.winemall.local.components;

import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/// The process in which all services run. Each service reads its settings from a file when it
/// starts, so it can be restarted with other settings.
final class AllInOneProcess {

    private final MallHome home;
    private final String services;
    private final Component process;
    private final Supplier<List<String>> settings;

    AllInOneProcess(
            MallHome home, Ports ports, Component process, Supplier<List<String>> settings) {
        this.home = home;
        this.services = ports.address(Port.CONTROL) + "/services/";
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
            Probe.send("PUT", services + service);
        } catch (IOException e) {
            throw new UncheckedIOException(service + " cannot be restarted", e);
        }
    }

    /// `STARTING`, `READY`, `NOT_READY` or `FAILED`.
    String state(String service) {
        try {
            return Probe.send("GET", services + service);
        } catch (ConnectException _) {
            return "STARTING";
        } catch (IOException _) {
            // The readiness probe takes longer than the timeout, as it does without a database.
            return "NOT_READY";
        }
    }

    /// Replaces the file atomically, because another service may be starting and reading it.
    private synchronized void writeSettings() {
        var text = String.join("\n", settings.get()) + "\n";
        MallHome.replace(
                settingsFile(home), out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }
}
