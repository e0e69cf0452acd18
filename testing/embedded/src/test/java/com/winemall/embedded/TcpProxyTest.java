package com.winemall.embedded;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class TcpProxyTest {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    /// The tests of outages connect right after they have shut the proxy.
    @Test
    void a_proxy_on_a_busy_machine_refuses_connections_as_soon_as_it_is_shut()
            throws IOException, InterruptedException {
        try (var server = new ServerSocket(0, 50, LOOPBACK);
                var proxy = TcpProxy.to(server.getLocalPort());
                var _ = new Socket(LOOPBACK, proxy.port());
                var _ = server.accept()) {
            occupyAllCarrierThreads(Duration.ofMillis(200));

            proxy.stopListening();

            assertThatThrownBy(() -> new Socket(LOOPBACK, proxy.port()).close())
                    .isInstanceOf(ConnectException.class);
        }
    }

    private static void occupyAllCarrierThreads(Duration time) throws InterruptedException {
        int carriers = Runtime.getRuntime().availableProcessors();
        var started = new CountDownLatch(carriers);
        for (int i = 0; i < carriers; i++) {
            Thread.startVirtualThread(() -> {
                long end = System.nanoTime() + time.toNanos();
                started.countDown();
                while (System.nanoTime() - end < 0) {
                    Thread.onSpinWait();
                }
            });
        }
        started.await();
    }
}
