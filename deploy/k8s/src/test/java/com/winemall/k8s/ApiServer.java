package com.winemall.k8s;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.embedded.FreePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/// Kubernetes' API server with its etcd on the loopback interface, without nodes.
final class ApiServer implements AutoCloseable {

    private final Deque<Process> processes = new ArrayDeque<>();
    private final String token = UUID.randomUUID().toString();
    private final Path directory;
    private final int port;

    ApiServer(Path directory) {
        this.directory = directory;
        this.port = FreePorts.next();
    }

    /// Skips the test if a program is missing.
    void start() throws IOException {
        Programs.assumeInstalled("etcd", "helm", "kube-apiserver", "kubectl", "openssl");
        var etcd = "http://127.0.0.1:" + FreePorts.next();
        launch(
                "etcd",
                "--listen-client-urls=" + etcd,
                "--advertise-client-urls=" + etcd,
                "--listen-peer-urls=http://127.0.0.1:" + FreePorts.next());
        run(Stream.of("openssl", "genrsa", "-out", "accounts.key", "2048")).assertSuccess();
        Files.writeString(directory.resolve("tokens"), token + ",admin,admin,system:masters");
        Files.createFile(directory.resolve("kubeconfig"));
        launch(
                "kube-apiserver",
                "--etcd-servers=" + etcd,
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--endpoint-reconciler-type=none",
                "--secure-port=" + port,
                "--cert-dir=.",
                "--token-auth-file=tokens",
                "--service-account-issuer=https://kubernetes.default.svc",
                "--service-account-key-file=accounts.key",
                "--service-account-signing-key-file=accounts.key");
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .failFast(() ->
                        assertThat(processes)
                                .as(() -> Shop.read(directory.resolve("servers.log")))
                                .allMatch(Process::isAlive))
                .untilAsserted(() -> kubectl("get", "--raw=/readyz").assertSuccess());
    }

    /// Validates and admits the resources without storing them.
    ///
    /// @return errors and warnings; Pod Security Admission only warns about a pod template
    List<String> dryRun(Stream<Resource> resources) throws IOException {
        return apply(resources, "--dry-run=server")
                .output()
                .lines()
                .filter(line -> !line.endsWith(" serverside-applied (server dry run)"))
                .toList();
    }

    Result create(Stream<Resource> resources) throws IOException {
        return apply(resources, "--dry-run=none");
    }

    /// Installs the CustomResourceDefinitions in a directory.
    void define(Path definitions) throws IOException {
        kubectl("create", "--filename=" + definitions).assertSuccess();
        await().atMost(Duration.ofMinutes(3))
                .untilAsserted(() ->
                        kubectl("wait", "--for=condition=Established", "crd", "--all")
                                .assertSuccess());
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }

    private Result apply(Stream<Resource> resources, String dryRun) throws IOException {
        var json = resources.map(it -> it.tree().toString()).collect(joining("\n"));
        var file = Files.writeString(directory.resolve("resources.json"), json);
        return kubectl("apply", "--server-side", dryRun, "--validate=strict", "--filename=" + file);
    }

    private Result kubectl(String... arguments) throws IOException {
        var connection =
                Stream.of(
                        "kubectl",
                        "--kubeconfig=kubeconfig",
                        "--cache-dir=cache",
                        "--namespace=winemall",
                        "--server=https://127.0.0.1:" + port,
                        "--certificate-authority=apiserver.crt",
                        "--token=" + token);
        return run(Stream.concat(connection, Stream.of(arguments)));
    }

    Result run(Stream<String> command) throws IOException {
        var process = inDirectory(command.toList()).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.onExit().join().exitValue(), output);
    }

    private void launch(String... command) throws IOException {
        var log = ProcessBuilder.Redirect.appendTo(directory.resolve("servers.log").toFile());
        processes.push(inDirectory(List.of(command)).redirectOutput(log).start());
    }

    private ProcessBuilder inDirectory(List<String> command) {
        return new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
    }

    record Result(int exitCode, String output) {

        void assertSuccess() {
            assertThat(exitCode).as(output).isZero();
        }
    }
}
