package com.winemall.local.components;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;

/// The navigation bar that links the storefront, the console, the mailbox and the fault injection
/// page. Each of their servers serves the same script, which no production artifact contains.
public final class LocalBar {

    private LocalBar() {}

    public static String script(Ports ports) {
        try (var file = LocalBar.class.getResourceAsStream("/local-bar.js")) {
            return new String(Objects.requireNonNull(file).readAllBytes(), UTF_8)
                    .replace("GATEWAY_PORT", Integer.toString(ports.gateway()))
                    .replace("MAILBOX_PORT", Integer.toString(ports.of(Port.MAILBOX)))
                    .replace("FAULT_PANEL_PORT", Integer.toString(ports.of(Port.FAULTS)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Writes the script for another process, and returns its path.
    static Path write(MallHome home, Ports ports) {
        var file = home.running().resolve("local-bar.js");
        MallHome.replace(file, out -> out.write(script(ports).getBytes(UTF_8)));
        return file.toAbsolutePath();
    }
}
