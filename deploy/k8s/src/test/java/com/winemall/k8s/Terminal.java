package com.winemall.k8s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Runs the README's commands on the cluster that `-Dwinemall.kubeconfig` names. It works on a copy
/// of that file, because the commands change the context, and it ignores the developer's own.
final class Terminal implements AutoCloseable {

    private static final Pattern BLOCK = Pattern.compile("(?s)```sh\n(.*?)```");
    private static final String END_FORWARDINGS = "trap 'jobs -pr | xargs -r kill; wait' EXIT\n";

    /// The pods need no time to drain. Their list is for the log of a failed test.
    private static final String DELETE_NAMESPACE =
            """
            kubectl get pods --namespace %1$s
            kubectl delete namespace %1$s --wait=false
            kubectl delete pods --namespace %1$s --all --now --ignore-not-found
            kubectl wait namespace/%1$s --for delete --timeout 5m
            """;

    private final Path directory;
    private final List<String> namespaces = new ArrayList<>();

    /// @param directory an empty directory that stands in for the project root
    Terminal(Path directory) throws IOException {
        var kubeconfig = System.getProperty("winemall.kubeconfig", "");
        assumeTrue(!kubeconfig.isBlank(), "Name a cluster with -Dwinemall.kubeconfig=FILE");
        Programs.assumeInstalled("curl", "helm", "jq", "kubectl", "openssl");
        this.directory = directory;
        Files.copy(Project.ROOT.resolve(kubeconfig), directory.resolve("kubeconfig"));
        checkOut(Project.ROOT);
    }

    /// Returns the one block of commands in the README that contains the text.
    static String block(String text) {
        return block("deploy/k8s/README.md", text);
    }

    /// Like [#block(String)], in the document at this path from the project's root.
    static String block(String document, String text) {
        var blocks =
                BLOCK.matcher(Shop.read(Project.ROOT.resolve(document)))
                        .results()
                        .map(it -> it.group(1))
                        .filter(it -> it.contains(text))
                        .toList();
        assertThat(blocks).as("blocks with '%s'", text).hasSize(1);
        return blocks.getFirst();
    }

    /// Returns the one line of commands in the README that contains the text.
    static String line(String text) {
        var lines = block(text).lines().filter(it -> it.contains(text)).toList();
        assertThat(lines).as("lines with '%s'", text).hasSize(1);
        return lines.getFirst() + "\n";
    }

    /// Makes the commands use the chart and the scripts under this root directory.
    void checkOut(Path root) throws IOException {
        for (var name : List.of("deploy", "tools")) {
            Files.deleteIfExists(directory.resolve(name));
            Files.createSymbolicLink(directory.resolve(name), root.resolve(name));
        }
    }

    /// Runs commands that create a namespace. They fail if it exists, so `close` deletes only what
    /// the test has created.
    void createNamespace(String name, String commands) throws IOException {
        run(commands);
        namespaces.add(name);
    }

    /// Returns all that the commands print. Fails at the first command that fails.
    String run(String commands) throws IOException {
        var log = directory.resolve("output.log");
        var bash =
                new ProcessBuilder("bash", "-euo", "pipefail", "-c", END_FORWARDINGS + commands)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile());
        bash.environment().keySet().removeIf(name -> name.startsWith("HELM_"));
        bash.environment().put("KUBECONFIG", directory.resolve("kubeconfig").toString());
        var start = System.nanoTime();
        var status = bash.start().onExit().join().exitValue();
        var output = Files.readString(log);
        var seconds = (System.nanoTime() - start) / 1_000_000_000;
        System.out.printf("$ %s%n%s(%d s)%n%n", commands.strip(), output, seconds);
        assertThat(status).as("%s%n%s", commands, output).isZero();
        return output.strip();
    }

    @Override
    public void close() throws IOException {
        for (var name : namespaces.reversed()) {
            run(DELETE_NAMESPACE.formatted(name));
        }
    }
}
