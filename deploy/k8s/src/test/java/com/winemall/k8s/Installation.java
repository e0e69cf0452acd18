package com.winemall.k8s;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// The ways in which the README installs the chart.
enum Installation {
    TRIAL("--set=trial=true"),
    OWN_SERVERS("--values=examples/values-own-servers.yaml"),
    OPERATORS("--values=examples/values-operators.yaml");

    private static final Map<List<String>, String> OUTPUTS = new ConcurrentHashMap<>();

    private final String values;

    Installation(String values) {
        this.values = values;
    }

    /// Returns the chart's resources, and those that the README creates before it. Skips the test
    /// without Helm.
    ///
    /// @param changes further values, as for `helm --set`
    /// @throws IllegalStateException with Helm's message, if the chart rejects the values
    Manifests render(String... changes) {
        return render(Path.of("chart"), changes);
    }

    Manifests render(Path chart, String... changes) {
        var helm =
                Stream.of(
                        "helm",
                        "template",
                        "winemall",
                        chart.toString(),
                        "--namespace=winemall",
                        values);
        var sets = Stream.of(changes).map(change -> "--set=" + change);
        var rendered = output(Stream.concat(helm, sets).toArray(String[]::new));
        return Manifests.parse(rendered + "\n---\n" + String.join("\n---\n", prerequisites()));
    }

    private List<String> prerequisites() {
        return switch (this) {
            case TRIAL -> List.of();
            case OWN_SERVERS ->
                    List.of(secrets(), read("src/test/resources/secrets-own-servers.yaml"));
            case OPERATORS ->
                    List.of(
                            secrets(),
                            read("src/test/resources/secrets-operators.yaml"),
                            read("examples/cloudnative-pg.yaml"),
                            read("examples/strimzi.yaml"));
        };
    }

    private static String secrets() {
        Programs.assumeInstalled("openssl");
        return output("setup/secrets", "shop") + output("setup/secrets", "postgres");
    }

    private static String output(String... command) {
        return OUTPUTS.computeIfAbsent(List.of(command), Programs::output);
    }

    private static String read(String file) {
        return Shop.read(Project.K8S.resolve(file));
    }

    /// Returns its name in the README.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
