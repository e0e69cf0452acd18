package com.winemall.starter.database.pubsub;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.starter.IdGenerator;
import com.winemall.starter.Outage;
import com.winemall.starter.Worker;
import com.winemall.starter.database.pubsub.PeerHeartbeatMonitor.Beat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Sends the notifications of many commits, and this instance's heartbeat, in one statement. That
/// statement writes no row, so it waits neither for the disk nor for a replica.
class ChannelPublisher extends Worker {

    private static final Logger log = LoggerFactory.getLogger(ChannelPublisher.class);

    /// PostgreSQL limits the payload of a notification to 8,000 bytes.
    private static final int PAYLOAD_BYTES_MAX = 7_900;

    private static final String SEPARATOR = "\n";

    /// The most commits whose notifications may wait.
    static final int QUEUE_MAX = 2_000;

    /// The most commits whose notifications are deferred to the next statement.
    private static final int DEFERRED_MAX = 200;

    /// The commits of this time after a statement share the next one.
    private static final Duration PAUSE = Duration.ofMillis(20);

    private static final long POLL_MILLIS = 200;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    private final JdbcClient jdbc;
    private final String instance;
    private final BlockingQueue<Queued> queue = new ArrayBlockingQueue<>(QUEUE_MAX);
    private final BlockingQueue<Queued> deferred = new ArrayBlockingQueue<>(DEFERRED_MAX);
    private final AtomicBoolean hasDropped = new AtomicBoolean();

    ChannelPublisher(JdbcClient jdbc, IdGenerator ids) {
        super("notification-sender");
        this.jdbc = jdbc;
        this.instance = ids.next().toString();
    }

    String instance() {
        return instance;
    }

    /// Never blocks or fails, because the caller has already committed.
    void enqueue(String channel, Collection<String> notifications) {
        if (!queue.offer(new Queued(channel, notifications))) {
            hasDropped.set(true);
        }
    }

    /// Like [#enqueue], but causes no statement: the notifications are sent with the next one,
    /// which is the next heartbeat at the latest.
    void defer(String channel, Collection<String> notifications) {
        if (!deferred.offer(new Queued(channel, notifications))) {
            enqueue(channel, notifications);
        }
    }

    @Override
    protected void work() throws InterruptedException {
        long beatDueNanos = System.nanoTime();
        while (isRunning()) {
            List<Queued> batch = new ArrayList<>();
            if (System.nanoTime() - beatDueNanos >= 0) {
                batch.add(heartbeat(Beat.ALIVE));
                beatDueNanos = System.nanoTime() + PeerHeartbeatMonitor.INTERVAL.toNanos();
            } else {
                Optional.ofNullable(queue.poll(POLL_MILLIS, TimeUnit.MILLISECONDS))
                        .ifPresent(batch::add);
            }
            if (!batch.isEmpty()) {
                sendWithQueued(batch);
                Thread.sleep(PAUSE);
            }
        }
        sendWithQueued(new ArrayList<>(List.of(heartbeat(Beat.STOPPED))));
    }

    private Queued heartbeat(Beat beat) {
        return new Queued(PeerHeartbeatMonitor.CHANNEL, List.of(beat.of(instance)));
    }

    private void sendWithQueued(List<Queued> batch) throws InterruptedException {
        deferred.drainTo(batch);
        queue.drainTo(batch);
        if (hasDropped.getAndSet(false)) {
            batch.add(heartbeat(Beat.DROPPED));
        }
        Map<String, Collection<String>> byChannel = new LinkedHashMap<>();
        for (var queued : batch) {
            byChannel
                    .computeIfAbsent(queued.channel(), _ -> new ArrayList<>())
                    .addAll(queued.notifications());
        }
        while (true) {
            try {
                sendNow(byChannel);
                return;
            } catch (RuntimeException e) {
                if (!Outage.isCauseOf(e)) {
                    log.atError().setCause(e).log("NOTIFY failed; notifications dropped");
                    hasDropped.set(true);
                    return;
                }
                log.atWarn().addKeyValue("reason", e.getMessage()).log("NOTIFY failed; retrying");
                Thread.sleep(RETRY_DELAY);
            }
        }
    }

    /// Joins the caller's transaction, if there is one.
    void sendNow(Map<String, Collection<String>> byChannel) {
        List<String> channels = new ArrayList<>();
        List<String> payloads = new ArrayList<>();
        byChannel.forEach((channel, notifications) -> {
            for (var payload : payloads(notifications)) {
                channels.add(channel);
                payloads.add(payload);
            }
        });
        jdbc.sql(
                        """
                        select pg_notify(channel, payload)
                        from unnest(:channels::text[], :payloads::text[]) as sent (channel, payload)
                        """)
                .param("channels", channels.toArray(String[]::new))
                .param("payloads", payloads.toArray(String[]::new))
                .query((_, _) -> true)
                .list();
    }

    /// Joins the notifications into as few payloads as possible.
    private static List<String> payloads(Collection<String> notifications) {
        List<String> payloads = new ArrayList<>();
        var payload = new StringBuilder();
        int bytes = 0;
        for (var notification : notifications) {
            int more = notification.getBytes(UTF_8).length + SEPARATOR.length();
            if (bytes > 0 && bytes + more > PAYLOAD_BYTES_MAX) {
                payloads.add(payload.toString());
                payload.setLength(0);
                bytes = 0;
            }
            payload.append(bytes == 0 ? "" : SEPARATOR).append(notification);
            bytes += more;
        }
        payloads.add(payload.toString());
        return payloads;
    }

    @Override
    public void stop() {
        stopWithin(STOP_TIMEOUT);
    }

    /// Stops after the components that commit.
    @Override
    public int getPhase() {
        return 0;
    }

    private record Queued(String channel, Collection<String> notifications) {}
}
