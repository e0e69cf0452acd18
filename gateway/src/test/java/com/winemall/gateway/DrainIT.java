package com.winemall.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.settings.http.ConnectionDrain;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

@GatewayTest
class DrainIT {

    private final int port;
    private final ConnectionDrain drain;

    DrainIT(@LocalServerPort int port, @Autowired ConnectionDrain drain) {
        this.port = port;
        this.drain = drain;
    }

    @AfterEach
    void serveAgain() {
        drain.start();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api/products", "/basket"})
    void a_stopping_gateway_responds_and_then_closes_the_connection(String path)
            throws IOException {
        var request =
                "GET %s HTTP/1.1\r\nHost: shop\r\nX-Forwarded-For: %s\r\n\r\n"
                        .formatted(path, Client.freshAddress());
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(30_000);
            drain.stop();

            socket.getOutputStream().write(request.getBytes(UTF_8));

            assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                    .startsWith("HTTP/1.1 200")
                    .containsIgnoringCase("Connection: close");
        }
    }
}
