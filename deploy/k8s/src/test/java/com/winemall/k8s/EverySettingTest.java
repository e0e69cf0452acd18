package com.winemall.k8s;

import static com.winemall.k8s.Installation.OWN_SERVERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.settings.installation.KnownSetting;
import com.winemall.settings.installation.KnownSettings;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Goes through all settings, and checks that each can be given under its one name.
@Tag("slow")
class EverySettingTest {

    private static final List<KnownSetting> ALL = new KnownSettings().all();
    private static final List<KnownSetting> SECRETS =
            ALL.stream().filter(KnownSetting::isSecret).toList();

    /// The chart sets them, because they have to agree with the Jobs and the grace period.
    private static final Set<String> OF_THE_CHART =
            Set.of("winemall.migrations", "winemall.web.drain");

    @ParameterizedTest
    @EnumSource(names = {"TRIAL", "OWN_SERVERS"})
    void a_setting_in_the_values_reaches_every_service(Installation installation) {
        var given =
                ALL.stream()
                        .filter(it -> !it.isSecret() && !OF_THE_CHART.contains(it.name()))
                        .collect(Collectors.toMap(KnownSetting::variable, _ -> "given"));

        var manifests =
                installation.render(
                        given.keySet().stream()
                                .map("settings.%s=given"::formatted)
                                .toArray(String[]::new));

        assertThat(manifests.services())
                .isNotEmpty()
                .allSatisfy(service -> assertThat(service.variables()).containsAllEntriesOf(given));
    }

    @Test
    void a_secret_reaches_the_services_that_need_it_and_no_other() {
        var manifests = OWN_SERVERS.render("settings.WINEMALL_LOGIN_PROVIDERS_KEY_CLIENTID=shop");

        assertThat(SECRETS)
                .isNotEmpty()
                .allSatisfy(secret ->
                        assertThat(manifests.services())
                                .as(secret.variable())
                                .filteredOn(it -> it.variables().containsKey(secret.variable()))
                                .map(Workload::module)
                                .containsExactlyInAnyOrderElementsOf(secret.secretOf()));
        assertThat(manifests.workloads()).noneMatch(it -> it.container().has("envFrom"));
    }

    /// All services would get it, and Helm would store it with the release.
    @Test
    void a_secret_in_the_values_is_rejected() {
        Programs.assumeInstalled("helm");

        assertThat(SECRETS)
                .map(KnownSetting::variable)
                .allSatisfy(name ->
                        assertThatThrownBy(() -> OWN_SERVERS.render("settings." + name + "=given"))
                                .hasMessageContaining(name + " is a secret"));
    }
}
