package com.winemall.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.embedded.FreePorts;
import com.winemall.embedded.RedisExecutable;
import com.winemall.embedded.TcpProxy;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import javax.net.SocketFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.util.FileSystemUtils;

/// Processes of `valkey-server` with replicas, which accept only TLS and a password.
///
/// A failure hits the primary that has a given key. The key matters only in cluster mode.
public final class ReplicatedValkey implements AutoCloseable {

    /// The condition for JUnit's `@EnabledIf`.
    public static final String INSTALLED = "com.winemall.test.ReplicatedValkey#isInstalled";

    /// How soon after a fault the shop has to work again. It includes the election of a primary.
    public static final Duration RECOVERY_MAX = Duration.ofSeconds(17);

    /// The sentinels and the cluster fail over from an unresponsive primary after this time, which
    /// `docs/operations/operations.md` recommends.
    private static final int DOWN_AFTER_MILLIS = 5_000;

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String HOST = "127.0.0.1";
    private static final String PASSWORD = "of-the-servers";
    private static final String SENTINEL_PASSWORD = "of-the-sentinels";
    private static final int SENTINELS = 3;
    private static final int SHARDS = 3;
    private static final int SLOTS = 16_384;
    private static final int SLOTS_PER_SHARD = Math.ceilDiv(SLOTS, SHARDS);

    private final Path executable = RedisExecutable.installedValkey().orElseThrow().file();
    private final Path directory;
    private final SocketFactory sockets;
    private final List<Process> processes = new ArrayList<>();
    private final List<Shard> shards = new ArrayList<>();
    private final Map<String, String> settings = new HashMap<>();
    private @Nullable TcpProxy address;

    private ReplicatedValkey() throws IOException {
        directory = Files.createTempDirectory("valkey");
        run(
                "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1"
                        + " -subj /CN=valkey -addext subjectAltName=IP:127.0.0.1"
                        + " -keyout tls.key -out tls.crt");
        var certificate = "file:" + directory.resolve("tls.crt");
        var trusted = new PemSslStoreBundle(null, PemSslStoreDetails.forCertificate(certificate));
        sockets = SslBundle.of(trusted).createSslContext().getSocketFactory();
        settings.put("spring.ssl.bundle.pem.redis.truststore.certificate", certificate);
        settings.put("spring.data.redis.ssl.bundle", "redis");
        settings.put("spring.data.redis.password", PASSWORD);
    }

    public static boolean isInstalled() {
        return RedisExecutable.installedValkey().isPresent();
    }

    public static ReplicatedValkey start(Mode mode) {
        try {
            var valkey = new ReplicatedValkey();
            // The servers must not outlive a test whose start has failed.
            Runtime.getRuntime().addShutdownHook(new Thread(valkey::close));
            switch (mode) {
                case ONE_ADDRESS -> valkey.startBehindAddress();
                case SENTINEL -> valkey.startWithSentinels();
                case CLUSTER -> valkey.startCluster();
            }
            return valkey;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the settings with which an application connects.
    public Map<String, String> settings() {
        return Map.copyOf(settings);
    }

    public void register(DynamicPropertyRegistry registry) {
        settings.forEach((name, value) -> registry.add(name, () -> value));
    }

    /// Lets the replica catch up, and then keeps all further changes from it.
    public void detachReplica(String key) {
        var shard = shardOf(key);
        shard.awaitReplica();
        shard.replica().execute("CONFIG SET masterauth outdated");
        shard.replica().execute("CLIENT KILL TYPE master");
    }

    /// Freezes the primary, so that its connections stay open and silent. Behind one address the
    /// replica is promoted at once; the sentinels and the cluster have to notice the fault first.
    public void silencePrimary(String key) {
        var shard = shardOf(key);
        run("kill -STOP " + shard.primary().process.pid());
        if (address != null) {
            promoteReplica();
        }
    }

    /// Promotes the replica and gives it the one address. The old primary is not notified.
    public void promoteReplica() {
        var old = shards.getFirst();
        old.replica().execute("REPLICAOF NO ONE");
        old.replica().execute("CONFIG SET masterauth " + PASSWORD);
        Objects.requireNonNull(address).switchTo(old.replica().port);
        shards.set(0, new Shard(/* primary= */ old.replica(), /* replica= */ old.primary()));
    }

    /// Like [#promoteReplica], but the old primary becomes a replica. It keeps its connections.
    public void swapRoles() {
        promoteReplica();
        shards.getFirst().replicate();
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        if (address != null) {
            address.close();
        }
        FileSystemUtils.deleteRecursively(directory.toFile());
    }

    private Shard shardOf(String key) {
        if (shards.size() == 1) {
            return shards.getFirst();
        }
        int slot = Integer.parseInt(shards.getFirst().replica().execute("CLUSTER KEYSLOT " + key));
        return shards.get(slot / SLOTS_PER_SHARD);
    }

    private Node startPair() throws IOException {
        var shard = new Shard(server(""), server(""));
        shards.add(shard);
        shard.replicate();
        shard.awaitReplica();
        return shard.primary();
    }

    private void startBehindAddress() throws IOException {
        address = TcpProxy.to(startPair().port);
        // The URL takes precedence over the host and the port of the shared Backends.
        settings.put(
                "spring.data.redis.url",
                "rediss://:%s@%s:%d".formatted(PASSWORD, HOST, address.port()));
    }

    private void startWithSentinels() throws IOException {
        var configuration =
                """
                sentinel monitor shop %s %d 2
                sentinel auth-pass shop %s
                sentinel down-after-milliseconds shop %d
                """
                        .formatted(HOST, startPair().port, PASSWORD, DOWN_AFTER_MILLIS);
        List<Node> sentinels = new ArrayList<>();
        for (int i = 0; i < SENTINELS; i++) {
            sentinels.add(new Node(SENTINEL_PASSWORD, configuration, "--sentinel"));
        }
        sentinels.forEach(it -> it.awaitReply("INFO sentinel", "slaves=1,sentinels=" + SENTINELS));
        settings.put("spring.data.redis.sentinel.master", "shop");
        settings.put("spring.data.redis.sentinel.nodes", addresses(sentinels));
        settings.put("spring.data.redis.sentinel.password", SENTINEL_PASSWORD);
    }

    private void startCluster() throws IOException {
        List<Node> nodes = new ArrayList<>();
        for (int i = 0; i < 2 * SHARDS; i++) {
            int bus = FreePorts.next();
            var node =
                    server(
                            """
                            cluster-enabled yes
                            tls-cluster yes
                            cluster-port %d
                            cluster-node-timeout %d
                            """
                                    .formatted(bus, DOWN_AFTER_MILLIS));
            node.execute("CLUSTER SET-CONFIG-EPOCH " + (i + 1));
            nodes.forEach(
                    it -> it.execute("CLUSTER MEET %s %d %d".formatted(HOST, node.port, bus)));
            nodes.add(node);
        }
        for (int i = 0; i < SHARDS; i++) {
            var shard = new Shard(nodes.get(i), nodes.get(SHARDS + i));
            shards.add(shard);
            int last = Math.min(SLOTS, (i + 1) * SLOTS_PER_SHARD) - 1;
            shard.primary()
                    .execute("CLUSTER ADDSLOTSRANGE %d %d".formatted(i * SLOTS_PER_SHARD, last));
            var id = shard.primary().execute("CLUSTER MYID");
            shard.replica().awaitReply("CLUSTER REPLICATE " + id, "OK");
            nodes.forEach(it -> it.awaitReply("CLUSTER NODES", "slave " + id));
        }
        nodes.forEach(it -> it.awaitReply("CLUSTER INFO", "cluster_state:ok"));
        shards.forEach(Shard::awaitReplica);
        settings.put("spring.data.redis.cluster.nodes", addresses(nodes));
    }

    private Node server(String configuration) throws IOException {
        var node =
                new Node(
                        PASSWORD,
                        """
                        masterauth %s
                        save ""
                        repl-diskless-sync-delay 0
                        %s
                        """
                                .formatted(PASSWORD, configuration));
        node.awaitReply("PING", "PONG");
        return node;
    }

    private static String addresses(List<Node> nodes) {
        return nodes.stream().map(it -> HOST + ":" + it.port).collect(Collectors.joining(","));
    }

    private void run(String command) {
        if (launch(command.split(" ")).onExit().join().exitValue() != 0) {
            throw new IllegalStateException(command + " failed; see target/valkey.log");
        }
    }

    private Process launch(String... command) {
        try {
            return new ProcessBuilder(command)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(
                            ProcessBuilder.Redirect.appendTo(new File("target", "valkey.log")))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public enum Mode {
        /// A primary and a replica behind an address that is moved, as a managed service has them.
        ONE_ADDRESS,
        /// A primary, a replica and three sentinels.
        SENTINEL,
        /// Three primaries with a replica each.
        CLUSTER
    }

    private record Shard(Node primary, Node replica) {

        void replicate() {
            replica.execute("REPLICAOF %s %d".formatted(HOST, primary.port));
        }

        void awaitReplica() {
            replica.awaitReply("INFO replication", "master_link_status:up");
            long written = primary.offset();
            await().atMost(TIMEOUT).until(() -> replica.offset() >= written);
        }
    }

    private final class Node {

        final int port = FreePorts.next();
        final String password;
        final Process process;

        Node(String password, String configuration, String... arguments) throws IOException {
            this.password = password;
            Files.createDirectory(directory.resolve(Integer.toString(port)));
            Files.writeString(
                    directory.resolve(port + ".conf"),
                    """
                    bind 127.0.0.1
                    port 0
                    tls-port %1$d
                    dir %1$d
                    tls-cert-file ../tls.crt
                    tls-key-file ../tls.key
                    tls-ca-cert-file ../tls.crt
                    tls-auth-clients no
                    tls-replication yes
                    requirepass %2$s
                    %3$s
                    """
                            .formatted(port, password, configuration));
            List<String> command = new ArrayList<>(List.of(executable.toString(), port + ".conf"));
            command.addAll(List.of(arguments));
            process = launch(command.toArray(String[]::new));
            processes.add(process);
        }

        long offset() {
            return Long.parseLong(
                    execute("INFO replication")
                            .replaceFirst("(?s).*master_repl_offset:(\\d+).*", "$1"));
        }

        void awaitReply(String command, String part) {
            await().atMost(TIMEOUT)
                    .pollDelay(Duration.ZERO)
                    .ignoreExceptions()
                    .failFast("Valkey has stopped; see target/valkey.log", () -> !process.isAlive())
                    .untilAsserted(() -> assertThat(execute(command)).contains(part));
        }

        /// Returns the reply to a command, which has to be one text or number.
        String execute(String command) {
            try (var socket = sockets.createSocket(HOST, port)) {
                socket.setSoTimeout((int) TIMEOUT.toMillis());
                socket.getOutputStream()
                        .write(
                                ("AUTH " + password + "\r\n" + command + "\r\n")
                                        .getBytes(StandardCharsets.UTF_8));
                read(socket.getInputStream());
                return read(socket.getInputStream());
            } catch (IOException e) {
                throw new UncheckedIOException(command, e);
            }
        }

        private static String read(InputStream replies) throws IOException {
            int type = replies.read();
            var line = new StringBuilder();
            for (int next = replies.read(); next != '\n' && next != -1; next = replies.read()) {
                line.append((char) next);
            }
            var text = line.toString().strip();
            return switch (type) {
                case '+', ':' -> text;
                case '$' ->
                        new String(
                                replies.readNBytes(Integer.parseInt(text)), StandardCharsets.UTF_8);
                default -> throw new IOException("Valkey replied: " + text);
            };
        }
    }
}
