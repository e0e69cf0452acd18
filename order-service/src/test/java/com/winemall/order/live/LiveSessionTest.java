package com.winemall.order.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.order.core.Bill;
import com.winemall.order.core.Order;
import com.winemall.order.core.OrderStatus;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class LiveSessionTest {

    private static final Instant NOW = Instant.parse("2026-03-01T10:00:00Z");
    private static final Instant TOKEN_EXPIRES = NOW.plus(Duration.ofMinutes(15));
    private static final CustomerId CUSTOMER = new CustomerId(UUID.randomUUID());
    private static final OrderId ORDER = new OrderId(UUID.randomUUID());

    private final Queue<Runnable> later = new ArrayDeque<>();
    private final Line line = new Line();
    private final Endings endings = new Endings();

    // Updates.

    @Test
    void the_current_state_is_sent_first() {
        var session = session(Map.of());

        session.offer(update(new OrderId(UUID.randomUUID()), OrderStatus.NOTPAYED, 2));
        run();
        assertThat(line.sent).isEmpty();
        session.sendSnapshot(List.of(update(ORDER, OrderStatus.PENDING, 1)));
        run();

        assertThat(line.statuses()).containsExactly("NOTPAYED", "PENDING");
    }

    @Test
    void an_older_state_is_not_sent_after_a_newer_one() {
        var session = openPage();

        session.offer(update(ORDER, OrderStatus.NOTPAYED, 3));
        run();
        session.offer(update(ORDER, OrderStatus.RESERVED, 2));
        session.offer(update(ORDER, OrderStatus.NOTPAYED, 3));
        session.sendSnapshot(List.of(update(ORDER, OrderStatus.PENDING, 1)));
        run();

        assertThat(line.statuses()).containsExactly("NOTPAYED");
    }

    @Test
    void an_outdated_state_is_not_sent() {
        var session = openPage();

        session.offer(update(ORDER, OrderStatus.RESERVED, 2));
        session.offer(update(ORDER, OrderStatus.NOTPAYED, 3));
        session.offer(update(ORDER, OrderStatus.TIMEOUT, 4));
        run();

        assertThat(line.statuses()).containsExactly("TIMEOUT");
    }

    @Test
    void a_queued_order_has_its_position() {
        var session = openPage();

        session.offer(update(ORDER, OrderStatus.RESERVED, null, 4, 2));
        run();

        var id = ORDER.value();
        assertThat(line.sent)
                .containsExactly(
                        new Frame(Frame.Kind.ORDER, id, "RESERVED", null, 4L, NOW),
                        new Frame(Frame.Kind.QUEUE, id, "RESERVED", null, 4L, NOW));
    }

    @Test
    void an_ended_order_has_its_reason() {
        var session = openPage();

        session.offer(update(ORDER, OrderStatus.CANCELLED, CancelReason.OVERDUE, null, 5));
        run();

        assertThat(line.sent)
                .containsExactly(
                        new Frame(
                                Frame.Kind.ORDER,
                                ORDER.value(),
                                "CANCELLED",
                                "OVERDUE",
                                null,
                                NOW));
    }

    // Clients that do not read.

    @Test
    void a_client_that_does_not_read_is_disconnected_and_delays_no_other() throws Exception {
        var stuck = new CountDownLatch(1);
        line.stuckUntil(stuck);
        Executor threads = task -> Thread.ofVirtual().start(task);
        var session = session(Map.of(), threads);
        session.sendSnapshot(List.of());
        session.offer(update(ORDER, OrderStatus.PENDING, 1));
        await().until(() -> line.trying);

        session.offer(update(ORDER, OrderStatus.NOTPAYED, 2));
        session.tick(NOW.plusSeconds(5));
        assertThat(endings.all).isEmpty();
        session.tick(NOW.plusSeconds(6));

        assertThat(endings.all).containsExactly(CloseReason.SLOW);
        await().until(() -> line.closed.contains(CloseReason.SLOW));
        stuck.countDown();
    }

    @Test
    void the_number_of_waiting_updates_is_limited() {
        var session = session(Map.of("updates-waiting-max", "3", "snapshot-max", "3"));
        session.sendSnapshot(List.of());

        for (int i = 0; i < 3; i++) {
            session.offer(update(new OrderId(UUID.randomUUID()), OrderStatus.PENDING, 1));
        }
        assertThat(endings.all).isEmpty();
        session.offer(update(new OrderId(UUID.randomUUID()), OrderStatus.PENDING, 1));
        run();

        assertThat(endings.all).containsExactly(CloseReason.SLOW);
        assertThat(line.sent).isEmpty();
        assertThat(line.closed).containsExactly(CloseReason.SLOW);
    }

    @Test
    void a_broken_connection_ends_the_session_once() {
        var session = openPage();
        line.broken = true;

        session.offer(update(ORDER, OrderStatus.PENDING, 1));
        run();
        session.close(CloseReason.DISCONNECTED);
        session.offer(update(ORDER, OrderStatus.NOTPAYED, 2));
        session.tick(TOKEN_EXPIRES);
        run();

        assertThat(endings.all).containsExactly(CloseReason.DISCONNECTED);
    }

    // Time.

    @Test
    void an_idle_session_gets_pings() {
        var session = openPage();

        session.tick(NOW.plusSeconds(19));
        run();
        assertThat(line.pings).isZero();
        session.tick(NOW.plusSeconds(20));
        session.tick(NOW.plusSeconds(21));
        run();
        assertThat(line.pings).isEqualTo(1);
        session.pongReceived(NOW.plusSeconds(21));
        session.tick(NOW.plusSeconds(71));
        assertThat(endings.all).isEmpty();
        session.tick(NOW.plusSeconds(72));

        assertThat(endings.all).containsExactly(CloseReason.UNRESPONSIVE);
    }

    @Test
    void a_session_ends_with_its_token() {
        var session = openPage();

        for (var now = NOW; now.isBefore(TOKEN_EXPIRES); now = now.plusSeconds(10)) {
            session.pongReceived(now);
            session.tick(now);
            run();
        }
        assertThat(endings.all).isEmpty();
        session.tick(TOKEN_EXPIRES);

        assertThat(endings.all).containsExactly(CloseReason.EXPIRED);
    }

    @Test
    void a_client_may_send_a_few_frames() {
        var session = openPage();

        for (int i = 0; i < 10; i++) {
            session.frameReceived(NOW);
        }
        session.frameReceived(NOW.plusSeconds(10));
        assertThat(endings.all).isEmpty();
        for (int i = 0; i < 10; i++) {
            session.frameReceived(NOW.plusSeconds(11));
        }

        assertThat(endings.all).containsExactly(CloseReason.TOO_MANY_FRAMES);
    }

    @Test
    void a_session_remembers_only_the_newest_versions() {
        var session = session(Map.of("versions-max", "2"));
        session.sendSnapshot(List.of());
        var old = new OrderId(UUID.randomUUID());

        session.offer(update(old, OrderStatus.PENDING, 1));
        session.offer(update(ORDER, OrderStatus.PENDING, 1));
        session.offer(update(new OrderId(UUID.randomUUID()), OrderStatus.PENDING, 1));

        assertThat(session.knows(old.value(), 1)).isFalse();
        assertThat(session.knows(ORDER.value(), 1)).isTrue();
        assertThat(session.knows(ORDER.value(), 2)).isFalse();
    }

    @Test
    void contradictory_settings_are_refused() {
        assertThatThrownBy(() -> settings(Map.of("pong-timeout", "20s")))
                .hasRootCauseInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> settings(Map.of("updates-waiting-max", "49")))
                .hasRootCauseInstanceOf(IllegalArgumentException.class);
    }

    // Helpers.

    private LiveSession openPage() {
        var session = session(Map.of());
        session.sendSnapshot(List.of());
        return session;
    }

    private LiveSession session(Map<String, String> settings) {
        return session(settings, later::add);
    }

    private LiveSession session(Map<String, String> settings, Executor threads) {
        return new LiveSession(
                CUSTOMER, TOKEN_EXPIRES, line, settings(settings), threads, endings, NOW);
    }

    private void run() {
        for (var task = later.poll(); task != null; task = later.poll()) {
            task.run();
        }
    }

    private static LiveSettings settings(Map<String, String> settings) {
        return new Binder(new MapConfigurationPropertySource(settings))
                .bindOrCreate("", LiveSettings.class);
    }

    private static CustomerUpdate update(OrderId id, OrderStatus status, long version) {
        return update(id, status, null, null, version);
    }

    private static CustomerUpdate update(
            OrderId id, OrderStatus status, CancelReason reason, Integer position, long version) {
        return CustomerUpdate.of(
                new Order(
                        new Order.Placement(
                                id,
                                CUSTOMER,
                                WhenOutOfStock.RESERVE,
                                null,
                                Order.Checkout.NONE,
                                NOW,
                                NOW,
                                null),
                        new Bill(List.of(), 0, 0, 0),
                        new Order.Progress(
                                status, reason, position, null, null, null, 0, version, NOW),
                        new Order.Handover(
                                null, null, List.of(), null, null, null, null, null, false)));
    }

    private static final class Endings implements LiveSession.Listener {

        private final List<CloseReason> all = new ArrayList<>();

        @Override
        public void sessionClosed(LiveSession session, CloseReason reason) {
            all.add(reason);
        }

        @Override
        public void sent() {}
    }

    private static final class Line implements Connection {

        private final List<Frame> sent = new ArrayList<>();
        private final List<CloseReason> closed = new CopyOnWriteArrayList<>();
        private CountDownLatch gate = new CountDownLatch(0);
        private boolean broken;
        private int pings;
        private volatile boolean trying;

        void stuckUntil(CountDownLatch opened) {
            gate = opened;
        }

        List<String> statuses() {
            return sent.stream().map(Frame::status).toList();
        }

        @Override
        public void send(Frame frame) throws IOException {
            trying = true;
            if (broken) {
                throw new IOException("gone");
            }
            try {
                gate.await();
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
            sent.add(frame);
        }

        @Override
        public void ping() {
            pings++;
        }

        @Override
        public void close(CloseReason reason) {
            closed.add(reason);
        }
    }
}
