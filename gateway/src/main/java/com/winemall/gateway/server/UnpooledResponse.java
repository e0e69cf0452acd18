package com.winemall.gateway.server;

import io.netty.buffer.UnpooledByteBufAllocator;
import org.reactivestreams.Publisher;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferFactory;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import org.springframework.core.io.buffer.NettyDataBufferFactory;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.http.server.reactive.ServerHttpResponseDecorator;
import reactor.core.publisher.Mono;

/// Gives Spring no reference-counted buffer to write in one piece. Spring 7.1.1 releases such a
/// buffer when the write fails, and again when it is cancelled, and a client that disconnects can
/// cause both. A pooled buffer may by then hold another client's response. A streamed body is not
/// affected, and is not copied.
final class UnpooledResponse extends ServerHttpResponseDecorator {

    private static final DataBufferFactory UNPOOLED =
            new NettyDataBufferFactory(new UnpooledByteBufAllocator(false));

    UnpooledResponse(ServerHttpResponse response) {
        super(response);
    }

    @Override
    public DataBufferFactory bufferFactory() {
        return UNPOOLED;
    }

    @Override
    public Mono<Void> writeWith(Publisher<? extends DataBuffer> body) {
        return body instanceof Mono<? extends DataBuffer> whole
                ? super.writeWith(whole.map(UnpooledResponse::moveToHeap))
                : super.writeWith(body);
    }

    private static DataBuffer moveToHeap(DataBuffer buffer) {
        try {
            var bytes = new byte[buffer.readableByteCount()];
            buffer.read(bytes);
            return DefaultDataBufferFactory.sharedInstance.wrap(bytes);
        } finally {
            DataBufferUtils.release(buffer);
        }
    }
}
