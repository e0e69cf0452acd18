package com.winemall.gateway.server;

import java.time.Duration;
import org.springframework.boot.reactor.netty.NettyServerCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class ServerConfiguration {

    private static final Duration BODY_TIMEOUT = Duration.ofSeconds(10);

    /// Closes connections of clients that announce a body and do not send it.
    @Bean
    NettyServerCustomizer bodyTimeout() {
        return server -> server.requestTimeout(BODY_TIMEOUT);
    }
}
