package com.winemall.gateway.server;

import io.netty.channel.ChannelOption;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import java.time.Duration;
import org.springframework.boot.reactor.netty.NettyServerCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class ServerConfiguration {

    private static final Duration BODY_TIMEOUT = Duration.ofSeconds(10);
    private static final int ACCEPTED_AT_ONCE = 1_024;

    /// Closes connections of clients that announce a body and do not send it.
    @Bean
    NettyServerCustomizer bodyTimeout() {
        return server -> server.requestTimeout(BODY_TIMEOUT);
    }

    /// Netty accepts only 16 connections in each round of an event loop. When the rounds are slow,
    /// thousands of connections would wait in the kernel, where the gateway cannot tell a payment
    /// from a page load that it may refuse.
    @Bean
    NettyServerCustomizer promptAccepting() {
        var accepting = new ServerChannelRecvByteBufAllocator();
        accepting.maxMessagesPerRead(ACCEPTED_AT_ONCE);
        return server -> server.option(ChannelOption.RECVBUF_ALLOCATOR, accepting);
    }
}
