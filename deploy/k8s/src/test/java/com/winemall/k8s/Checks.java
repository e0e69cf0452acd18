package com.winemall.k8s;

import java.util.List;
import java.util.stream.Stream;

/// All checks. Created once, because loading the code takes longest.
final class Checks {

    private static final Shop SHOP = Shop.ofThisBuild();

    private static final List<Check> ALL =
            List.of(
                    new Access(SHOP),
                    new Alerts(SHOP),
                    new Calls(SHOP),
                    new Failovers(),
                    new Images(SHOP),
                    new KafkaTopics(SHOP),
                    new Ports(SHOP),
                    new References(),
                    new Scaling(SHOP),
                    new Settings(SHOP));

    private Checks() {}

    static List<String> complaints(Manifests manifests) {
        return ALL.stream().flatMap(it -> it.complaints(manifests).stream()).sorted().toList();
    }

    /// All overlays.
    static Stream<String> overlays() {
        var names = Project.K8S.resolve("overlays").toFile().list();
        return Stream.of(names).sorted();
    }

    static Manifests rendered(String overlay) {
        return Manifests.read(Project.K8S.resolve("rendered").resolve(overlay + ".yaml"));
    }
}
