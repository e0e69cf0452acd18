package com.winemall.k8s;

import java.util.List;

/// All checks. Created once, because loading the code takes longest.
final class Checks {

    static final Shop SHOP = Shop.ofThisBuild();

    private static final List<Check> ALL =
            List.of(
                    new KafkaAclCheck(SHOP),
                    new AlertCheck(SHOP),
                    new NetworkPolicyCheck(SHOP),
                    new FailoverCheck(),
                    new ImageCheck(SHOP),
                    new TopicCheck(SHOP),
                    new EgressCheck(SHOP),
                    new PortCheck(SHOP),
                    new ReferenceCheck(),
                    new ScalingCheck(SHOP),
                    new SettingsCheck(SHOP));

    private Checks() {}

    static List<String> violations(Manifests manifests) {
        return ALL.stream().flatMap(it -> it.violations(manifests).stream()).sorted().toList();
    }
}
