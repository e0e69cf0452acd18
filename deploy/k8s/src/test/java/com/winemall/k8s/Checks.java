package com.winemall.k8s;

import java.util.List;

/// All checks. Created once, because loading the code takes longest.
final class Checks {

    static final Shop SHOP = Shop.ofThisBuild();

    private static final List<Check> ALL =
            List.of(
                    new Access(SHOP),
                    new Alerts(SHOP),
                    new Calls(SHOP),
                    new Failovers(),
                    new Images(SHOP),
                    new KafkaTopics(SHOP),
                    new Outside(SHOP),
                    new Ports(SHOP),
                    new References(),
                    new Scaling(SHOP),
                    new Settings(SHOP));

    private Checks() {}

    static List<String> complaints(Manifests manifests) {
        return ALL.stream().flatMap(it -> it.complaints(manifests).stream()).sorted().toList();
    }
}
