package com.winemall.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.winemall.settings.KnownSetting;
import com.winemall.settings.KnownSettings;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Goes through all settings, and checks that each can be given under its one name.
class EverySettingTest {

    private static final List<KnownSetting> ALL = new KnownSettings().all();

    /// The manifests set them, because they have to agree with the Jobs and the grace period.
    private static final Set<String> OF_THE_MANIFESTS =
            Set.of("winemall.migrations", "winemall.web.drain");

    @ParameterizedTest
    @MethodSource("com.winemall.k8s.Checks#overlays")
    void a_setting_in_the_config_map_of_the_shop_reaches_every_service(String overlay) {
        var manifests = Checks.rendered(overlay);
        var variables =
                ALL.stream()
                        .filter(it -> !it.isSecret() && !OF_THE_MANIFESTS.contains(it.name()))
                        .map(KnownSetting::variable)
                        .toList();
        variables.forEach(name -> manifests.sharedSettings().put(name, "given"));

        for (var workload : services(manifests)) {
            var got = manifests.variables(container(workload));
            assertThat(variables)
                    .as(workload.toString())
                    .allMatch(name -> TextNode.valueOf("given").equals(got.get(name)));
        }
    }

    @ParameterizedTest
    @MethodSource("com.winemall.k8s.Checks#overlays")
    void a_secret_reaches_the_services_that_need_it_and_no_other(String overlay) {
        var manifests = Checks.rendered(overlay);

        for (var workload : services(manifests)) {
            var named = manifests.variables(container(workload)).keySet();
            var wholeSecrets =
                    container(workload).path("envFrom").findValues("secretRef").stream()
                            .map(it -> it.path("name").asText())
                            .toList();
            assertThat(wholeSecrets).allMatch(owner -> runs(workload, owner));
            for (var secret : ALL.stream().filter(KnownSetting::isSecret).toList()) {
                var readers = secret.secretOf().stream().filter(it -> runs(workload, it)).toList();
                assertThat(
                                named.contains(secret.variable())
                                        || readers.stream().anyMatch(wholeSecrets::contains))
                        .as("%s can get %s", workload, secret.variable())
                        .isEqualTo(!readers.isEmpty());
            }
        }
    }

    private static List<Workload> services(Manifests manifests) {
        var services =
                manifests.workloads().filter(it -> it.isService() || it.isAllInOne()).toList();
        assertThat(services).isNotEmpty();
        return services;
    }

    private static boolean runs(Workload workload, String service) {
        return workload.isAllInOne() || workload.module().equals(service);
    }

    private static JsonNode container(Workload workload) {
        return workload.containers().findFirst().orElseThrow();
    }
}
