package com.winemall.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Forwards TCP connections to a server. Shutting it simulates an outage for its clients only.
public final class TcpProxy implements AutoCloseable {

    private final InetSocketAddress server;
    private final Set<Socket> passing = ConcurrentHashMap.newKeySet();
    private ServerSocket entrance;

    private TcpProxy(InetSocketAddress server) {
        this.server = server;
        this.entrance = listen(0);
    }

    /// A proxy for the server with this address.
    public static TcpProxy to(URI address) {
        return new TcpProxy(new InetSocketAddress(address.getHost(), address.getPort()));
    }

    /// The address with the proxy's port.
    public String through(URI address) {
        return address.toString()
                .replaceFirst(":" + address.getPort(), ":" + entrance.getLocalPort());
    }

    /// Closes all connections and accepts no new ones.
    public void shut() {
        close(entrance);
        passing.forEach(TcpProxy::close);
        passing.clear();
    }

    public void open() {
        entrance = listen(entrance.getLocalPort());
    }

    @Override
    public void close() {
        shut();
    }

    private ServerSocket listen(int port) {
        try {
            var listening = new ServerSocket();
            listening.setReuseAddress(true);
            listening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            Thread.ofVirtual().start(() -> accept(listening));
            return listening;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void accept(ServerSocket listening) {
        while (!listening.isClosed()) {
            try {
                var client = listening.accept();
                var target = new Socket(server.getAddress(), server.getPort());
                passing.add(client);
                passing.add(target);
                Thread.ofVirtual().start(() -> pump(client, target));
                Thread.ofVirtual().start(() -> pump(target, client));
            } catch (IOException _) {
                // The proxy is shut, or the server is down.
            }
        }
    }

    private void pump(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // One side closed its connection; the other one is closed below.
        } finally {
            close(from);
            close(to);
        }
    }

    private static void close(AutoCloseable thing) {
        try {
            thing.close();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
