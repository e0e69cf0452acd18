package com.winemall.local.components;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/// The navigation bar that links the storefront, the console, the mailbox and the fault injection
/// page. Each of their servers serves the same script, which no production artifact contains.
public final class LocalBar {

    private LocalBar() {}

    public static String script(int gatewayPort) {
        try (var file = LocalBar.class.getResourceAsStream("/local-bar.js")) {
            return new String(Objects.requireNonNull(file).readAllBytes(), UTF_8)
                    .replace("GATEWAY_PORT", Integer.toString(gatewayPort))
                    .replace("MAILBOX_PORT", Integer.toString(Components.MAILBOX_PORT))
                    .replace("FAULT_PANEL_PORT", Integer.toString(Components.FAULT_PANEL_PORT));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Writes the script for another process, and returns its path.
    static Path write(MallHome home, int gatewayPort) {
        try {
            return Files.writeString(home.running().resolve("local-bar.js"), script(gatewayPort))
                    .toAbsolutePath();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
