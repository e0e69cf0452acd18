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
    private final List<String> heard = new CopyOnWriteArrayList<>();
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
        awaitHeard(RESYNC);
        sender.start();
        commit("first");
        awaitHeard("first");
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

        awaitHeard("next");
    }

    @Test
    void the_others_resync_when_an_instance_is_cut_off_between_commit_and_notification() {
        transaction.executeWithoutResult(_ -> {
            AfterCommit.run(network::shut);
            sending.sendAfterCommit(CHANNEL, List.of("late"));
        });

        // The last heartbeat may arrive after a first advance.
        await().atMost(Duration.ofSeconds(30))
                .until(() -> {
                    if (heard.isEmpty()) {
                        nanoTime.addAndGet(LONG_SILENCE.toNanos());
                    }
                    return !heard.isEmpty();
                });
        awaitHeard(RESYNC);
        network.open();
        awaitHeard("late");
    }

    @Test
    void an_instance_that_stops_sends_the_rest_and_causes_no_resync() {
        commit("last");

        sender.stop();

        awaitHeard("last");
        awaitDirect("stopped");

        nanoTime.addAndGet(LONG_SILENCE.toNanos());

        // The listener looks for silent instances between these two.
        awaitDirect("one");
        awaitDirect("two");
    }

    @Test
    void the_others_resync_when_the_queue_overflows() {
        sender.stop();
        for (int i = 0; i <= ChannelPublisher.QUEUE_MAX; i++) {
            sender.enqueue(CHANNEL, List.of("change " + i));
        }

        sender.start();

        await().until(() -> heard.contains(RESYNC));
        await().untilAsserted(() -> assertThat(heard).hasSize(ChannelPublisher.QUEUE_MAX + 1));
    }

    private void commit(String notice) {
        transaction.executeWithoutResult(_ -> sending.sendAfterCommit(CHANNEL, List.of(notice)));
    }

    /// Sends a notification past the sender, and waits until only that one has been received.
    private void awaitDirect(String notice) {
        listening.sendWithCommit(CHANNEL, List.of(notice));
        awaitHeard(notice);
    }

    private void awaitHeard(String notice) {
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(heard).containsExactly(notice));
        heard.clear();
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
                        heard.add(notice);
                    }

                    @Override
                    public void resync() {
                        heard.add(RESYNC);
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
