package com.winemall.gateway.websocket;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.gateway.batching.EntrySource;
import com.winemall.gateway.cache.AccessLevel;
import com.winemall.gateway.client.Client;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import java.net.InetAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.jwt.Jwt;

/// One client's WebSocket. Sending is thread-safe and non-blocking: frames go into a bounded
/// buffer, and a slow consumer that fills it is disconnected.
final class WebSocketConnection {

    private static final Duration FRAME_WINDOW = Duration.ofSeconds(10);
    private static final int FRAMES_PER_WINDOW = 50;

    /// The gateway closes the channel itself after this time, in case the client does not react to
    /// the close frame.
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    /// A client is disconnected as too slow if more bytes than this wait in its send buffer.
    private static final int UNSENT_BYTES_MAX = 256 * 1024;

    /// The connection tracks the newest version of at most this many orders, sales and campaigns.
    private static final int VERSIONS_MAX = 200;

    private final Channel channel;
    private final InetAddress address;
    private final @Nullable Jwt token;
    private final AccessLevel accessLevel;
    private final Consumer<CloseReason> onClose;
    private final SequencedMap<String, Long> versions = new LinkedHashMap<>();
    private final AtomicBoolean isClosed = new AtomicBoolean();

    /// Null until the client has sent its first `watch`.
    private volatile @Nullable List<String> watched;

    private volatile long lastReceivedNanos = System.nanoTime();
    private long pingedNanos = lastReceivedNanos;
    private long windowNanos = lastReceivedNanos;
    private int framesInWindow;
    private boolean hasEntered;

    /// @param token the verified JWT; null for an anonymous visitor
    /// @param onClose the callback, invoked once if the gateway closes the connection
    WebSocketConnection(
            Channel channel,
            InetAddress address,
            @Nullable Jwt token,
            Consumer<CloseReason> onClose) {
        this.channel = channel;
        this.address = address;
        this.token = token;
        this.accessLevel = AccessLevel.of(token);
        this.onClose = onClose;
    }

    /// Returns the source for the next entry of this client; only the first one has a permit
    /// already. It must be called on the client's event loop.
    EntrySource source() {
        var source = new EntrySource(address, !hasEntered, token);
        hasEntered = true;
        return source;
    }

    @Nullable Jwt token() {
        return token;
    }

    AccessLevel accessLevel() {
        return accessLevel;
    }

    @Nullable String customer() {
        return token == null ? null : token.getSubject();
    }

    Client client() {
        return new Client(customer(), address);
    }

    @Nullable List<String> watched() {
        return watched;
    }

    void watch(List<String> paths) {
        watched = paths;
    }

    void send(String frame) {
        send(frame.getBytes(UTF_8));
    }

    /// @param frame the UTF-8 frame, which is not copied, so that clients can share it
    void send(byte[] frame) {
        write(new TextWebSocketFrame(Unpooled.wrappedBuffer(frame)));
    }

    /// Sends the change of an order, a coupon or a position, unless the client has a newer one.
    synchronized void send(OrderFeedClient.Update update) {
        var sentVersion = versions.get(update.subject());
        if (sentVersion != null && sentVersion >= update.version()) {
            return;
        }
        versions.putLast(update.subject(), update.version());
        if (versions.size() > VERSIONS_MAX) {
            versions.pollFirstEntry();
        }
        update.frames().forEach(this::send);
    }

    /// Counts a frame that the client has sent. It must be called on the client's event loop.
    ///
    /// @return false if the client has sent too many frames, or the connection is being closed
    boolean received() {
        lastReceivedNanos = System.nanoTime();
        if (lastReceivedNanos - windowNanos > FRAME_WINDOW.toNanos()) {
            windowNanos = lastReceivedNanos;
            framesInWindow = 0;
        }
        if (++framesInWindow > FRAMES_PER_WINDOW) {
            close(CloseReason.TOO_MANY_FRAMES);
        }
        return !isClosed.get();
    }

    /// Pings the client when it is time, and closes a silent connection. Only one thread calls
    /// this.
    void keepAlive(ConnectionSettings settings, long nowNanos) {
        if (nowNanos - lastReceivedNanos > settings.pongTimeout().toNanos()) {
            close(CloseReason.UNRESPONSIVE);
        } else if (nowNanos - pingedNanos >= settings.heartbeat().toNanos()) {
            pingedNanos = nowNanos;
            write(new PingWebSocketFrame());
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the channel
    void write(WebSocketFrame frame) {
        if (channel.bytesBeforeWritable() > UNSENT_BYTES_MAX) {
            close(CloseReason.SLOW);
        }
        if (isClosed.get()) {
            frame.release();
        } else {
            channel.writeAndFlush(frame);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the channel is closed in any case
    void close(CloseReason reason) {
        if (isClosed.compareAndSet(false, true)) {
            onClose.accept(reason);
            channel.pipeline().addLast(new SingleCloseFrame());
            channel.writeAndFlush(new CloseWebSocketFrame(reason.code, reason.text));
            // The client closes the connection when it has read the frame.
            channel.eventLoop()
                    .schedule(
                            () -> channel.close(), CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /// Reactor Netty does not know of a close frame that is written to the channel, and would send
    /// a second one after the client's reply. Chromium then logs an error, and reports the code
    /// 1006 instead of ours.
    private static final class SingleCloseFrame extends ChannelOutboundHandlerAdapter {

        private boolean isSent;

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // the writer has the promise
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            if (isSent && message instanceof CloseWebSocketFrame second) {
                second.release();
                promise.trySuccess();
                return;
            }
            isSent |= message instanceof CloseWebSocketFrame;
            context.write(message, promise);
        }
    }
}
