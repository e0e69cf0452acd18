package com.winemall.gateway.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.settings.installation.ShopUrl;
import java.net.URI;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.http.server.reactive.ReactorHttpHandlerAdapter;
import org.springframework.http.server.reactive.ServerHttpRequest;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.server.HttpServer;

class ShopOriginTest {

    private static final String TARGET = "/api/products/a%2Fb?q=ros%C3%A9%26";

    @ParameterizedTest
    @CsvSource({
        "https://shop.example:8443, shop.example,      https://shop.example:8443",
        "https://shop.example:8443, SHOP.example:8443, https://shop.example:8443",
        "https://shop.example,      shop.example,      https://shop.example",
        "http://shop.example:8000,  shop.example,      http://shop.example:8000",
        "https://shop.example:8443, shop.example:8080, http://shop.example:8080",
        "https://shop.example:8443, other.example,     http://other.example",
        "'',                        localhost,         http://localhost"
    })
    void only_requests_for_the_shops_host_get_its_scheme_and_port(
            String url, String host, String origin) {
        var passed = new AtomicReference<ServerHttpRequest>();
        var server =
                HttpServer.create()
                        .host("127.0.0.1")
                        .forwarded(new ShopOrigin(new ShopUrl(url))::apply)
                        .handle(
                                new ReactorHttpHandlerAdapter((request, _) ->
                                        Mono.fromRunnable(() -> passed.set(request))))
                        .bindNow();

        try {
            HttpClient.newConnection()
                    .headers(headers -> headers.set("Host", host))
                    .get()
                    .uri(URI.create("http://127.0.0.1:" + server.port() + TARGET))
                    .response()
                    .block();
        } finally {
            server.disposeNow();
        }

        assertThat(passed.get().getURI()).hasToString(origin + TARGET);
        assertThat(passed.get().getHeaders().get("Host"))
                .containsExactly(URI.create(origin).getAuthority());
    }
}
