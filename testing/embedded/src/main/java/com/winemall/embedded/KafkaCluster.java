package com.winemall.embedded;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.common.Uuid;

/// Three Kafka brokers inside this JVM, with TLS, logins and ACLs. It needs `openssl`.
public final class KafkaCluster implements AutoCloseable {

    /// The principal of a client that presents [#certificate()].
    public static final String CERTIFICATE_USER = "CN=winemall";

    private final Path directory;
    private final List<KafkaBroker> brokers = new ArrayList<>();
    private final List<String> passwordServers = new ArrayList<>();
    private final List<String> certificateServers = new ArrayList<>();

    private KafkaCluster(Path directory) {
        this.directory = directory;
    }

    /// @param directory an empty one, for the logs and the certificate
    public static KafkaCluster start(Path directory) throws IOException, InterruptedException {
        var cluster = new KafkaCluster(directory);
        cluster.createCertificate();
        var id = Uuid.randomUuid();
        int controllerPort = FreePorts.next();
        for (int number = 1; number <= 3; number++) {
            var data = directory.resolve("broker-" + number);
            var node = new KafkaBroker.Node(id, number, data, FreePorts.next(), controllerPort);
            cluster.brokers.add(KafkaBroker.start(node, cluster::configure));
        }
        return cluster;
    }

    /// A client of this address needs no login, and is allowed everything.
    public String adminServers() {
        return brokers.getFirst().bootstrapServers();
    }

    /// Returns the addresses for TLS with SCRAM-SHA-512.
    public String passwordServers() {
        return String.join(",", passwordServers);
    }

    /// Returns the addresses for TLS with a client certificate.
    public String certificateServers() {
        return String.join(",", certificateServers);
    }

    /// Returns the self-signed certificate that brokers and clients both present and trust.
    public Path certificate() {
        return directory.resolve("tls.crt");
    }

    public Path privateKey() {
        return directory.resolve("tls.key");
    }

    /// The first broker is also the controller, so it stops last.
    @Override
    public void close() {
        brokers.reversed().forEach(KafkaBroker::close);
    }

    private Path keyStore() {
        return directory.resolve("tls.pem");
    }

    private void createCertificate() throws IOException, InterruptedException {
        var command =
                "openssl req -x509 -newkey rsa:2048 -nodes -keyout tls.key -out tls.crt"
                        + " -addext subjectAltName=IP:127.0.0.1 -subj /"
                        + CERTIFICATE_USER;
        var openssl =
                new ProcessBuilder(command.split(" "))
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .start();
        var output = new String(openssl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (openssl.waitFor() != 0) {
            throw new IOException("certificate not created: " + output);
        }
        Files.writeString(
                keyStore(), Files.readString(privateKey()) + Files.readString(certificate()));
    }

    private void configure(Properties broker) {
        passwordServers.add(addListener(broker, "PASSWORD", "SASL_SSL"));
        certificateServers.add(addListener(broker, "CERTIFICATE", "SSL"));
        broker.setProperty("sasl.enabled.mechanisms", "SCRAM-SHA-512");
        broker.setProperty(
                "listener.name.password.scram-sha-512.sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required;");
        broker.setProperty("listener.name.certificate.ssl.client.auth", "required");
        broker.setProperty("ssl.keystore.type", "PEM");
        broker.setProperty("ssl.keystore.location", keyStore().toString());
        broker.setProperty("ssl.truststore.type", "PEM");
        broker.setProperty("ssl.truststore.location", certificate().toString());
        broker.setProperty(
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        broker.setProperty("super.users", "User:ANONYMOUS");
        broker.setProperty("offsets.topic.replication.factor", "3");
        broker.setProperty("min.insync.replicas", "2");
        broker.setProperty("controlled.shutdown.enable", "false");
    }

    /// @return its address
    private static String addListener(Properties broker, String name, String protocol) {
        var address = "127.0.0.1:" + FreePorts.next();
        append(broker, "listeners", name + "://" + address);
        append(broker, "advertised.listeners", name + "://" + address);
        append(broker, "listener.security.protocol.map", name + ":" + protocol);
        return address;
    }

    private static void append(Properties broker, String list, String element) {
        broker.setProperty(list, broker.getProperty(list) + "," + element);
    }
}
