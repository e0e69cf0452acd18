package com.winemall.k8s;

import com.winemall.contracts.topic.Topic;
import com.winemall.contracts.topic.Topics;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the code says about the services, to compare the manifests with.
///
/// @param services the services, by module name
/// @param images the images built by `deploy/images/build`
record Shop(List<ServiceCode> services, Set<String> images) {

    private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");
    private static final Pattern IMAGES =
            Pattern.compile(
                    "^\\[ \\$# -gt 0 ] \\|\\| set -- ((?:[^\\n\\\\]|\\\\\\n)+)", Pattern.MULTILINE);

    /// @throws IllegalStateException if the services are not compiled
    static Shop ofThisBuild() {
        var names =
                MODULE.matcher(read(Project.ROOT.resolve("pom.xml")))
                        .results()
                        .map(it -> it.group(1))
                        .filter(module -> Files.exists(settings(module)))
                        .filter(module -> !module.contains("/"))
                        .toList();
        return new Shop(names.stream().map(ServiceCode::of).toList(), built());
    }

    ServiceCode service(String name) {
        return services.stream()
                .filter(service -> service.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(name + " is no service"));
    }

    /// Returns the values that may name what a workload calls. All services get the same
    /// `settings`, so a value counts only for a service that reads it.
    List<String> addresses(Workload workload) {
        var variables = workload.variables();
        List<String> addresses = new ArrayList<>();
        if (workload.isService()) {
            var service = service(workload.module());
            for (var other : services) {
                var address =
                        variables.remove(
                                SettingNames.variable(
                                        "winemall.services." + other.name() + ".address"));
                if (address != null && service.dependencies().contains(other.name())) {
                    addresses.add(address);
                }
            }
            variables.keySet().removeIf(name -> !service.settings().isKnown(name));
            // Only browsers call it.
            variables.remove("WINEMALL_SHOP_URL");
        }
        variables.forEach((name, value) -> {
            var port =
                    name.endsWith("_HOST") ? variables.get(name.replace("_HOST", "_PORT")) : null;
            addresses.add(port == null ? value : value + ":" + port);
        });
        return addresses;
    }

    /// Every topic there has to be: those of `libs/contracts`, and the dead-letter topics.
    Set<String> topics() {
        var contracts = Topics.ALL.stream().map(Topic::name);
        var own = services.stream().flatMap(service -> service.deadLetterTopics().stream());
        return Stream.concat(contracts, own).collect(Collectors.toCollection(TreeSet::new));
    }

    static Path settings(String module) {
        return Project.ROOT.resolve(module).resolve("src/main/resources/application.yaml");
    }

    private static Set<String> built() {
        var all = IMAGES.matcher(read(Project.ROOT.resolve("deploy/images/build")));
        if (!all.find()) {
            throw new IllegalStateException("deploy/images/build lists no images");
        }
        return new TreeSet<>(List.of(all.group(1).replace("\\\n", " ").strip().split("\\s+")));
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
