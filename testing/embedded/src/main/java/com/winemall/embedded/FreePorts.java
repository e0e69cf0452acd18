package com.winemall.embedded;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/// Unused ports for the servers of a test run.
public final class FreePorts {

    /// A port is still free between this choice and the start of its server.
    private static final Set<Integer> CHOSEN = ConcurrentHashMap.newKeySet();

    private FreePorts() {}

    /// Chooses a random port below the range that the operating system gives to clients. So no
    /// outgoing connection takes it before the server starts.
    public static int next() {
        while (true) {
            int port = ThreadLocalRandom.current().nextInt(20_000, 32_000);
            try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                if (CHOSEN.add(port)) {
                    return port;
                }
            } catch (IOException _) {
                // In use: try another one.
            }
        }
    }
}
