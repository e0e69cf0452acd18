package com.winemall.local.faults;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.winemall.local.components.MallHome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/// Runs the [FaultPanel] in its own JVM, on the loopback interface only. The panel is made for the
/// first request: each mall has this process, and few use it.
public final class FaultPanelMain {

    private final MallHome home;
    private final int port;
    private @Nullable FaultPanel panel;

    private FaultPanelMain(MallHome home, int port) {
        this.home = home;
        this.port = port;
    }

    /// @param arguments the project's directory, the mall's directory, the port
    public static void main(String[] arguments) throws IOException {
        var home = new MallHome(Path.of(arguments[0]), Path.of(arguments[1]));
        start(home, Integer.parseInt(arguments[2]));
    }

    /// @param port the port; 0 for an ephemeral one
    static HttpServer start(MallHome home, int port) throws IOException {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        var server = HttpServer.create(address, 0);
        var main = new FaultPanelMain(home, server.getAddress().getPort());
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", main::handle);
        server.start();
        return server;
    }

    private void handle(HttpExchange exchange) throws IOException {
        panel().handle(exchange);
    }

    private synchronized FaultPanel panel() {
        var current = panel;
        if (current == null) {
            current = new FaultPanel(home, port);
            panel = current;
        }
        return current;
    }
}
