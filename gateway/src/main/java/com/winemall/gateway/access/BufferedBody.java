package com.winemall.gateway.access;

import com.winemall.gateway.client.Quota;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferLimitException;
import org.springframework.core.io.buffer.DataBufferUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

/// A request body buffered in memory. Bytes are charged to a quota before allocation. Each chunk is
/// copied to the heap on arrival, because even a tiny chunk would pin a whole direct buffer.
final class BufferedBody {

    private static final byte[] NONE = {};

    private static final Logger log = LoggerFactory.getLogger(BufferedBody.class);

    /// Reactor Netty 1.4.1 signals a timeout or a disconnect a second time when it disposes of the
    /// request. Without this hook, Reactor logs that signal as an error.
    private static final Context REPEATED_FAILURE_IS_EXPECTED =
            Context.of(
                    "reactor.onErrorDropped.local",
                    (Consumer<Throwable>)
                            failure -> log.debug("request body failed again", failure));

    private final int limit;
    private final IntFunction<Quota.Lease> quota;
    private Quota.Lease lease = () -> {};
    private byte[] bytes = NONE;
    private int size;
    private boolean isClosed;

    /// @param quota a function that leases the given number of bytes, or throws
    ///   [QuotaExceededException]
    BufferedBody(int limit, IntFunction<Quota.Lease> quota) {
        this.limit = limit;
        this.quota = quota;
    }

    /// Reads the body. The result fails with [QuotaExceededException], with
    /// [DataBufferLimitException] beyond the limit, and with a [TimeoutException] if the whole body
    /// has not arrived in time.
    ///
    /// @param length the `Content-Length` in bytes; zero for a chunked body
    Mono<Void> read(Flux<DataBuffer> chunks, int length, Duration timeout) {
        return Mono.fromRunnable(() -> grow(length))
                .thenMany(chunks.map(this::append))
                .then()
                .timeout(timeout)
                .contextWrite(REPEATED_FAILURE_IS_EXPECTED);
    }

    /// Returns the array itself, which the caller must not change.
    synchronized byte[] bytes() {
        if (bytes.length != size) {
            bytes = Arrays.copyOf(bytes, size);
        }
        return bytes;
    }

    /// Discards the body and releases its quota.
    synchronized void close() {
        isClosed = true;
        bytes = NONE;
        size = 0;
        lease.close();
    }

    /// @return the size so far
    private synchronized int append(DataBuffer chunk) {
        try {
            int needed = size + chunk.readableByteCount();
            if (needed > limit) {
                throw new DataBufferLimitException("more than " + limit + " bytes");
            }
            if (needed > bytes.length) {
                grow(Math.clamp(2L * bytes.length, needed, limit));
            }
            if (!isClosed) {
                chunk.read(bytes, size, needed - size);
                size = needed;
            }
            return size;
        } finally {
            DataBufferUtils.release(chunk);
        }
    }

    private synchronized void grow(int capacity) {
        if (!isClosed) {
            lease.close();
            lease = quota.apply(capacity);
            bytes = Arrays.copyOf(bytes, capacity);
        }
    }
}
