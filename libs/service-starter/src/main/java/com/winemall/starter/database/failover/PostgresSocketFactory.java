package com.winemall.starter.database.failover;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import javax.net.SocketFactory;
import org.postgresql.Driver;

/// Creates the JDBC driver's TCP sockets. Closing such a socket ends a connection at once, while
/// `Connection.abort` closes the TLS layer above it, which may wait for the server.
public final class PostgresSocketFactory extends SocketFactory {

    /// The driver creates its factory by name, and passes only strings to it.
    private static final Map<String, Consumer<Socket>> RECEIVERS = new ConcurrentHashMap<>();

    private static final AtomicLong KEYS = new AtomicLong();
    private static final String KEY = "socketFactoryArg";

    private final String key;

    public PostgresSocketFactory(Properties settings) {
        this.key = settings.getProperty(KEY);
    }

    /// @param receiver the callback for each socket that the driver tries; the last one is the
    ///   connection's
    static Connection connect(String url, Properties settings, Consumer<Socket> receiver)
            throws SQLException {
        var key = Long.toString(KEYS.incrementAndGet());
        var all = new Properties();
        all.putAll(settings);
        all.setProperty("socketFactory", PostgresSocketFactory.class.getName());
        all.setProperty(KEY, key);
        RECEIVERS.put(key, receiver);
        try {
            return Objects.requireNonNull(
                    new Driver().connect(url, all), "not a URL of PostgreSQL");
        } finally {
            RECEIVERS.remove(key);
        }
    }

    @Override
    public Socket createSocket() {
        var socket = new PromptlyClosedSocket();
        // A socket that cancels a statement is created later, and has no receiver.
        RECEIVERS.getOrDefault(key, _ -> {}).accept(socket);
        return socket;
    }

    @Override
    public Socket createSocket(String host, int port) {
        throw new UnsupportedOperationException("the driver connects its sockets itself");
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
        throw new UnsupportedOperationException("the driver connects its sockets itself");
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress from, int fromPort) {
        throw new UnsupportedOperationException("the driver connects its sockets itself");
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress from, int fromPort) {
        throw new UnsupportedOperationException("the driver connects its sockets itself");
    }

    /// Keeps a timeout from lasting twice as long with TLS 1.3.
    ///
    /// After a read has timed out, pgjdbc 42.7.14 closes the TLS socket with `socketTimeout` still
    /// set (`QueryExecutorCloseAction.abort`). JDK 25 then shuts the output down, and waits for one
    /// more byte under that timeout (`SSLSocketImpl.bruteForceCloseInput`,
    /// `SSLSocketInputRecord.deplete`).
    private static final class PromptlyClosedSocket extends Socket {

        @Override
        public void shutdownOutput() throws IOException {
            setSoTimeout(1);
            super.shutdownOutput();
        }
    }
}
