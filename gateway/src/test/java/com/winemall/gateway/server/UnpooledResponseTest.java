package com.winemall.gateway.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Subscription;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.NettyDataBufferFactory;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.mock.http.server.reactive.MockServerHttpResponse;
import reactor.core.publisher.Mono;
import reactor.netty.channel.AbortedException;

class UnpooledResponseTest {

    /// The second reference stands for the next response that gets this buffer from the pool.
    private final ByteBuf buffer = Unpooled.copiedBuffer("an order", UTF_8).retain();

    private final MockServerHttpResponse client = new MockServerHttpResponse();

    @Test
    void a_body_arrives_and_its_buffer_is_released_once() {
        new UnpooledResponse(client).writeWith(body()).block();

        assertThat(client.getBodyAsString().block()).isEqualTo("an order");
        assertThat(buffer.refCnt()).isOne();
    }

    @Test
    void a_disconnect_during_the_write_releases_the_buffer_once() {
        disconnectWhileWriting(new UnpooledResponse(client));

        assertThat(buffer.refCnt()).isOne();
    }

    /// If this fails, check whether [UnpooledResponse] is still needed.
    @Test
    void spring_alone_releases_it_twice() {
        disconnectWhileWriting(client);

        assertThat(buffer.refCnt()).isZero();
    }

    /// The writing thread finds the channel closed, while the channel's event loop cancels.
    private void disconnectWhileWriting(ServerHttpResponse response) {
        client.setWriteHandler(_ -> Mono.error(AbortedException.beforeSend()));
        var subscription = new CompletableFuture<Subscription>();
        response.writeWith(body())
                .doOnSubscribe(subscription::complete)
                .doOnError(_ -> subscription.join().cancel())
                .onErrorComplete(AbortedException.class)
                .block();
    }

    private Mono<DataBuffer> body() {
        return Mono.<DataBuffer>just(
                        new NettyDataBufferFactory(ByteBufAllocator.DEFAULT).wrap(buffer))
                .hide();
    }
}
