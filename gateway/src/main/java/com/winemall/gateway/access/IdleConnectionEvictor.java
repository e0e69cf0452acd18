package com.winemall.gateway.access;

import io.netty.channel.Channel;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.function.Predicate;
import reactor.netty.Connection;
import reactor.netty.ConnectionObserver;
import reactor.netty.http.server.HttpServerState;

/// Evicts the least recently used keep-alive connection when too many are idle. Browsers keep their
/// HTTP connections open next to the WebSocket, which would otherwise at least double the file
/// descriptors needed.
final class IdleConnectionEvictor implements ConnectionObserver {

    private final SequencedSet<Channel> idle = new LinkedHashSet<>();
    private final int max;
    private final Predicate<Channel> mayClose;

    IdleConnectionEvictor(int max, Predicate<Channel> mayClose) {
        this.max = max;
        this.mayClose = mayClose;
    }

    /// Reactor Netty reports `DISCONNECTING` after each response, also if the connection is kept.
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // nothing waits for a connection to close
    public void onStateChange(Connection connection, State state) {
        var channel = connection.channel();
        if (state.equals(State.CONNECTED)) {
            channel.closeFuture().addListener(_ -> remove(channel));
        } else if (state.equals(HttpServerState.REQUEST_RECEIVED)) {
            remove(channel);
        } else if (state.equals(State.DISCONNECTING)
                && channel.isActive()
                && mayClose.test(channel)) {
            add(channel);
        }
    }

    private synchronized void add(Channel channel) {
        idle.add(channel);
        closeOldestIfTooMany();
    }

    private synchronized void remove(Channel channel) {
        idle.remove(channel);
    }

    /// Only a connection's own event loop closes it, so no request can begin on it meanwhile.
    @SuppressWarnings("FutureReturnValueIgnored") // nothing waits for a connection to close
    private synchronized void closeOldestIfTooMany() {
        if (idle.size() > max) {
            var loop = idle.getFirst().eventLoop();
            if (loop.inEventLoop()) {
                idle.removeFirst().close();
            } else {
                loop.execute(this::closeOldestIfTooMany);
            }
        }
    }
}
