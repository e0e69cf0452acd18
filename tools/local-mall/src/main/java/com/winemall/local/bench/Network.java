package com.winemall.local.bench;

import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/// How one visitor reaches the shop: from an address of its own, and at one of the gateways. If
/// that gateway refuses the connection, the next one gets it, as behind a load balancer.
final class Network {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);

    private final List<URI> gateways;
    private final int visitor;

    Network(List<URI> gateways, int visitor) {
        this.gateways = gateways;
        this.visitor = visitor;
    }

    /// The header `Host`.
    String host() {
        return "localhost:" + gateways.getFirst().getPort();
    }

    Socket connect() throws IOException {
        for (int attempt = 0; ; attempt++) {
            try {
                return connect(gateways.get((visitor + attempt) % gateways.size()));
            } catch (ConnectException e) {
                if (attempt == gateways.size() - 1) {
                    throw e;
                }
            }
        }
    }

    private Socket connect(URI gateway) throws IOException {
        var socket = new Socket();
        try {
            bind(socket);
            socket.setTcpNoDelay(true);
            socket.connect(
                    new InetSocketAddress(gateway.getHost(), gateway.getPort()),
                    (int) CONNECT_TIMEOUT.toMillis());
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /// macOS has only one loopback address, which all visitors then share.
    private void bind(Socket socket) throws IOException {
        var address = new byte[] {127, 0, (byte) (1 + visitor / 250), (byte) (1 + visitor % 250)};
        try {
            socket.bind(new InetSocketAddress(InetAddress.getByAddress(address), 0));
        } catch (BindException _) {
            socket.bind(null);
        }
    }
}
