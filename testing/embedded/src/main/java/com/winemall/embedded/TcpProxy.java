package com.winemall.embedded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/// Forwards TCP connections to a server. It simulates an outage, a silent network or a long
/// distance for its clients only.
public final class TcpProxy implements AutoCloseable {

    private final Set<Socket> openSockets = ConcurrentHashMap.newKeySet();
    private volatile Route route;
    private volatile Duration delay = Duration.ZERO;
    private ServerSocket listener;
    private Thread acceptor;

    private TcpProxy(InetSocketAddress server) {
        this.route = new Route(server, new AtomicBoolean());
        this.listener = listen(0);
        this.acceptor = acceptOn(listener);
    }

    /// A proxy for the server with this port on localhost.
    public static TcpProxy to(int port) {
        return new TcpProxy(local(port));
    }

    /// A proxy for the server with this address.
    public static TcpProxy to(URI address) {
        return new TcpProxy(new InetSocketAddress(address.getHost(), address.getPort()));
    }

    /// The address with the proxy's port.
    public String through(URI address) {
        return address.toString()
                .replaceFirst(":" + address.getPort(), ":" + listener.getLocalPort());
    }

    public int port() {
        return listener.getLocalPort();
    }

    /// Keeps the connections to the present server open, and accepts new ones, but passes nothing
    /// on them, not even their end.
    public void blackhole() {
        route.isSilent().set(true);
    }

    /// Forwards new connections to this port on localhost. Open ones stay as they are.
    public void switchTo(int port) {
        route = new Route(local(port), new AtomicBoolean());
    }

    /// Delays all bytes by this time in each direction, without limiting the throughput.
    public void delay(Duration oneWay) {
        delay = oneWay;
    }

    /// Closes all connections and accepts no new ones.
    public void stopListening() {
        close(listener);
        // The JDK closes the port only when the thread has left `accept`, and that thread may
        // still take one more connection.
        try {
            acceptor.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        openSockets.forEach(TcpProxy::close);
        openSockets.clear();
    }

    public void resumeListening() {
        listener = listen(listener.getLocalPort());
        acceptor = acceptOn(listener);
    }

    @Override
    public void close() {
        stopListening();
    }

    private Thread acceptOn(ServerSocket listening) {
        return Thread.ofVirtual().start(() -> accept(listening));
    }

    private static ServerSocket listen(int port) {
        try {
            var listening = new ServerSocket();
            listening.setReuseAddress(true);
            listening.bind(local(port));
            return listening;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void accept(ServerSocket listening) {
        while (!listening.isClosed()) {
            try {
                connect(listening.accept(), route);
            } catch (IOException _) {
                // The proxy is shut, or the server is down.
            }
        }
    }

    private void connect(Socket client, Route via) throws IOException {
        openSockets.add(client);
        if (via.isSilent().get()) {
            return;
        }
        try {
            var target = new Socket(via.server().getAddress(), via.server().getPort());
            openSockets.add(target);
            forward(client, target, via);
            forward(target, client, via);
        } catch (IOException e) {
            close(client);
            throw e;
        }
    }

    private void forward(Socket from, Socket to, Route via) throws IOException {
        to.setTcpNoDelay(true);
        var inFlight = new LinkedBlockingQueue<Chunk>();
        Thread.ofPlatform().daemon().start(() -> read(from, inFlight));
        Thread.ofPlatform()
                .daemon()
                .start(() -> {
                    write(inFlight, to, via);
                    if (!via.isSilent().get()) {
                        close(from);
                        close(to);
                    }
                });
    }

    private void read(Socket from, BlockingQueue<Chunk> inFlight) {
        var buffer = new byte[65_536];
        try {
            var input = from.getInputStream();
            for (int count = input.read(buffer); count > 0; count = input.read(buffer)) {
                inFlight.add(
                        new Chunk(
                                ByteBuffer.wrap(Arrays.copyOf(buffer, count)),
                                System.nanoTime() + delay.toNanos()));
            }
        } catch (IOException _) {
            // A broken connection ends like a closed one.
        }
        inFlight.add(new Chunk(ByteBuffer.allocate(0), 0));
    }

    private static void write(BlockingQueue<Chunk> inFlight, Socket to, Route via) {
        try {
            for (var chunk = inFlight.take();
                    chunk.bytes().hasRemaining();
                    chunk = inFlight.take()) {
                TimeUnit.NANOSECONDS.sleep(chunk.dueNanos() - System.nanoTime());
                if (!via.isSilent().get()) {
                    to.getOutputStream().write(chunk.bytes().array());
                }
            }
        } catch (IOException _) {
            // The receiver has closed its connection; the caller closes the other one.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static InetSocketAddress local(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    private static void close(AutoCloseable resource) {
        try {
            resource.close();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private record Route(InetSocketAddress server, AtomicBoolean isSilent) {}

    /// @param bytes the data; empty at the end of the stream
    private record Chunk(ByteBuffer bytes, long dueNanos) {}
}
