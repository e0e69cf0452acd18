package com.winemall.embedded;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;
import kafka.server.BrokerServer;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.storage.Formatter;
import org.apache.kafka.raft.DynamicVoters;
import scala.Option;

/// A Kafka broker with its controller inside this JVM, listening on localhost.
public final class KafkaBroker implements AutoCloseable {

    /// This node is also the controller.
    private static final int FIRST_NODE = 1;

    private final KafkaRaftServer server;
    private final Path data;
    private final int port;

    private KafkaBroker(KafkaRaftServer server, Path data, int port) {
        this.server = server;
        this.data = data;
        this.port = port;
    }

    /// Starts the broker with existing or new data.
    ///
    /// @param data the log directory
    /// @param port port for clients
    /// @param controllerPort port between broker and controller
    public static KafkaBroker start(Path data, int port, int controllerPort) {
        return start(new Node(Uuid.randomUuid(), FIRST_NODE, data, port, controllerPort), _ -> {});
    }

    /// @param changes a callback that customises the broker's settings
    static KafkaBroker start(Node node, Consumer<Properties> changes) {
        formatOnce(node);
        var properties = properties(node);
        changes.accept(properties);
        var server = new KafkaRaftServer(KafkaConfig.fromProps(properties, false), Time.SYSTEM);
        server.startup();
        return new KafkaBroker(server, node.data(), node.port());
    }

    public String bootstrapServers() {
        return "127.0.0.1:" + port;
    }

    public void awaitShutdown() {
        server.awaitShutdown();
    }

    /// Stops the broker, and discards what it had not flushed, as the loss of the page cache would.
    public void cutPower() throws IOException, ReflectiveOperationException {
        var accessor = KafkaRaftServer.class.getDeclaredMethod("broker");
        accessor.setAccessible(true);
        var logs = ((BrokerServer) ((Option<?>) accessor.invoke(server)).get()).logManager();
        Map<File, Long> flushedOffsets = new HashMap<>();
        logs.allLogs()
                .forEach(it ->
                        flushedOffsets.put(it.activeSegment().log().file(), it.recoveryPoint()));
        close();
        for (var segment : flushedOffsets.entrySet()) {
            truncate(segment.getKey(), segment.getValue());
        }
        // Without these files, the next start recovers every log.
        Files.delete(data.resolve(".kafka_cleanshutdown"));
        Files.delete(data.resolve("recovery-point-offset-checkpoint"));
    }

    private static void truncate(File segment, long offset) throws IOException {
        try (var records = FileRecords.open(segment)) {
            for (var batch : records.batches()) {
                if (batch.lastOffset() >= offset) {
                    records.truncateTo(batch.position());
                    return;
                }
            }
        }
    }

    @Override
    public void close() {
        server.shutdown();
        server.awaitShutdown();
    }

    /// Kafka refuses to format a directory a second time.
    private static void formatOnce(Node node) {
        var data = node.data();
        if (Files.exists(data.resolve("meta.properties"))) {
            return;
        }
        var formatter =
                new Formatter()
                        .setPrintStream(new PrintStream(PrintStream.nullOutputStream()))
                        .setNodeId(node.id())
                        .setClusterId(node.cluster().toString())
                        .setControllerListenerName("CONTROLLER")
                        .setHasDynamicQuorum(true)
                        .setMetadataLogDirectory(data.toString())
                        .addDirectory(data.toString());
        if (node.isController()) {
            var voter = node.id() + "@127.0.0.1:" + node.controllerPort() + ":" + Uuid.randomUuid();
            formatter.setInitialControllers(DynamicVoters.parse(voter));
        }
        try {
            formatter.run();
        } catch (Exception e) {
            throw new IllegalStateException("Kafka's log directory not formatted: " + data, e);
        }
    }

    private static Properties properties(Node node) {
        var clients = "CLIENTS://127.0.0.1:" + node.port();
        var controller = "127.0.0.1:" + node.controllerPort();
        var properties = new Properties();
        properties.putAll(
                Map.ofEntries(
                        Map.entry(
                                "process.roles",
                                node.isController() ? "broker,controller" : "broker"),
                        Map.entry("node.id", Integer.toString(node.id())),
                        Map.entry("controller.quorum.bootstrap.servers", controller),
                        Map.entry("controller.listener.names", "CONTROLLER"),
                        Map.entry(
                                "listeners",
                                node.isController()
                                        ? clients + ",CONTROLLER://" + controller
                                        : clients),
                        Map.entry("advertised.listeners", clients),
                        Map.entry("inter.broker.listener.name", "CLIENTS"),
                        Map.entry(
                                "listener.security.protocol.map",
                                "CLIENTS:PLAINTEXT,CONTROLLER:PLAINTEXT"),
                        Map.entry("log.dirs", node.data().toString()),
                        Map.entry("auto.create.topics.enable", "false"),
                        Map.entry("offsets.topic.replication.factor", "1"),
                        Map.entry("offsets.topic.num.partitions", "4"),
                        Map.entry("transaction.state.log.replication.factor", "1"),
                        Map.entry("transaction.state.log.min.isr", "1"),
                        Map.entry("share.coordinator.state.topic.replication.factor", "1"),
                        Map.entry("share.coordinator.state.topic.min.isr", "1"),
                        Map.entry("group.initial.rebalance.delay.ms", "0"),
                        Map.entry("metric.reporters", ""),
                        // Otherwise an idle controller writes an empty record twice a second.
                        Map.entry("metadata.max.idle.interval.ms", "0"),
                        // The defaults are for large machines.
                        Map.entry("group.coordinator.threads", "1"),
                        Map.entry("num.network.threads", "2"),
                        Map.entry("num.io.threads", "4"),
                        Map.entry("log.cleaner.dedupe.buffer.size", "8388608"),
                        Map.entry("log.retention.hours", "168")));
        return properties;
    }

    record Node(Uuid cluster, int id, Path data, int port, int controllerPort) {

        boolean isController() {
            return id == FIRST_NODE;
        }
    }
}
