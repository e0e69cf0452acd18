package com.winemall.starter.database.pubsub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.embedded.TcpProxy;
import com.winemall.starter.database.commit.AfterCommit;
import com.winemall.test.Backends;
import com.winemall.test.NeedsBackends;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/// One instance sends, and another one listens.
@NeedsBackends
class PostgresPubSubIT {

    private static final String CHANNEL = "changes";
    private static final String RESYNC = "resync";
    private static final Duration LONG_SILENCE = Duration.ofSeconds(6);

    private final URI database =
            URI.create(Backends.get().freshDatabase().substring("jdbc:".length()));
    private final List<String> received = new CopyOnWriteArrayList<>();
    private final AtomicLong nanoTime = new AtomicLong();
    @AutoClose private final TcpProxy network = TcpProxy.to(database);
    private final DataSource ofSender = connect(network.through(database));
    private final ChannelPublisher sender = senderOn(ofSender);
    private final PostgresPubSub sending = instance(sender, ofSender);
    private final TransactionTemplate transaction =
            new TransactionTemplate(new JdbcTransactionManager(ofSender));
    private PostgresPubSub listening;

    @BeforeEach
    void listen() {
        var direct = connect(database.toString());
        listening = instance(senderOn(direct), direct);
        listening.start();
        awaitReceived(RESYNC);
        sender.start();
        commit("first");
        awaitReceived("first");
    }

    @AfterEach
    void stop() {
        sender.stop();
        listening.stop();
    }

    @Test
    void a_transaction_that_rolls_back_sends_nothing() {
        transaction.executeWithoutResult(status -> {
            sending.sendAfterCommit(CHANNEL, List.of("after"));
            sending.sendWithCommit(CHANNEL, List.of("with"));
            status.setRollbackOnly();
        });
        commit("next");

        awaitReceived("next");
    }

    @Test
    void the_others_resync_when_an_instance_is_cut_off_between_commit_and_notification() {
        transaction.executeWithoutResult(_ -> {
            AfterCommit.run(network::stopListening);
            sending.sendAfterCommit(CHANNEL, List.of("late"));
        });

        // The last heartbeat may arrive after a first advance.
        await().atMost(Duration.ofSeconds(30))
                .until(() -> {
                    if (received.isEmpty()) {
                        nanoTime.addAndGet(LONG_SILENCE.toNanos());
                    }
                    return !received.isEmpty();
                });
        awaitReceived(RESYNC);
        network.resumeListening();
        awaitReceived("late");
    }

    @Test
    void an_instance_that_stops_sends_the_rest_and_causes_no_resync() {
        commit("last");

        sender.stop();

        awaitReceived("last");
        awaitDirect("stopped");

        nanoTime.addAndGet(LONG_SILENCE.toNanos());

        // The listener looks for silent instances between these two.
        awaitDirect("one");
        awaitDirect("two");
    }

    @Test
    void a_deferred_notification_arrives_with_the_next_heartbeat() {
        sender.defer(CHANNEL, List.of("deferred"));

        awaitReceived("deferred");
    }

    @Test
    void the_others_resync_when_the_queue_overflows() {
        sender.stop();
        for (int i = 0; i <= ChannelPublisher.QUEUE_MAX; i++) {
            sender.enqueue(CHANNEL, List.of("change " + i));
        }

        sender.start();

        await().until(() -> received.contains(RESYNC));
        await().untilAsserted(() -> assertThat(received).hasSize(ChannelPublisher.QUEUE_MAX + 1));
    }

    private void commit(String notice) {
        transaction.executeWithoutResult(_ -> sending.sendAfterCommit(CHANNEL, List.of(notice)));
    }

    /// Sends a notification past the sender, and waits until only that one has been received.
    private void awaitDirect(String notice) {
        listening.sendWithCommit(CHANNEL, List.of(notice));
        awaitReceived(notice);
    }

    private void awaitReceived(String notice) {
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(received).containsExactly(notice));
        received.clear();
    }

    private PostgresPubSub instance(ChannelPublisher its, DataSource source) {
        var listener =
                new ChannelListener() {
                    @Override
                    public String channel() {
                        return CHANNEL;
                    }

                    @Override
                    public void received(String notice) {
                        received.add(notice);
                    }

                    @Override
                    public void resync() {
                        received.add(RESYNC);
                    }
                };
        var beans = new StaticListableBeanFactory(Map.of("listener", listener));
        return new PostgresPubSub(
                its, source, beans.getBeanProvider(ChannelListener.class), nanoTime::get);
    }

    private static ChannelPublisher senderOn(DataSource source) {
        return new ChannelPublisher(JdbcClient.create(source), UUID::randomUUID);
    }

    private static DataSource connect(String address) {
        return new DriverManagerDataSource("jdbc:" + address, "postgres", "postgres");
    }
}
