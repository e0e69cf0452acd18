package com.winemall.k8s;

import static com.winemall.k8s.Installation.OPERATORS;
import static com.winemall.k8s.Installation.OWN_SERVERS;
import static com.winemall.k8s.Installation.TRIAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ValuesTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    trail=true                               | trail
                    redis.mod=cluster                        | /redis
                    redis.mode=replicated                    | /redis/mode
                    kafka.address=kafka.example.com          | /kafka/address
                    postgres.address=postgres://db:5432      | /postgres/address
                    postgres.password=secret                 | /postgres/password
                    kafka.authentication=scram               | /kafka/authentication
                    kafka.tls=no                             | /kafka/tls
                    replicas=0                               | /replicas
                    services.orders.replicas=3               | /services
                    migrations.resources.limits.memory=1GB   | /limits/memory
                    settings.shopUrl=x                       | shopUrl
                    postgres.address=                        | Set postgres.address
                    trial=true                               | A trial has its own servers
                    kafka.tls=false                          | needs kafka.tls=true
                    redis.mode=standalone                    | Several addresses of Redis
                    prometheus.enabled=false                 | needs prometheus.enabled
                    prometheus.runbookUrl=                   | Set prometheus.runbookUrl
                    prometheus.runbookUrl=docs/runbook.md    | /prometheus/runbookUrl
                    kafka.authentication=PLAIN               | With Strimzi
                    settings.WINEMALL_MIGRATIONS=run         | Remove WINEMALL_MIGRATIONS
                    settings.WINEMALL_SHOP_URL=http://shop   | https://HOST
                    settings.WINEMALL_LIMITS_TRUSTEDPROXIES= | share one rate limit
                    """)
    void a_mistake_is_rejected_with_its_reason(String mistake, String reason) {
        Programs.assumeInstalled("helm");

        assertThatThrownBy(() -> OPERATORS.render(mistake)).hasMessageContaining(reason);
    }

    /// Templates easily take the first three for missing, and print the last as `1e+06`.
    @ParameterizedTest
    @ValueSource(strings = {"", "false", "0", "Roe: \"Wine\" #1", "1000000"})
    void a_setting_of_one_service_replaces_the_shared_one_as_it_is_written(String value) {
        var name = "WINEMALL_MERCHANT_NAME";

        var manifests = TRIAL.render("services.gateway.settings." + name + "=" + value);

        assertThat(manifests.service("gateway").variables()).containsEntry(name, value);
        assertThat(manifests.service("user-service").variables()).containsEntry(name, "WineMall");
    }

    /// Kubernetes refuses to change a Job, and uses its name as a label.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "image.tag=0123456789abcdef0123456789abcdef01234567",
                "postgres.address=other.example.com:5432",
                "migrations.resources.limits.memory=1Gi"
            })
    void a_changed_migration_is_a_new_job(String change) {
        var before = OWN_SERVERS.render().all("Job").map(Resource::name).toList();

        var after = OWN_SERVERS.render(change).all("Job").map(Resource::name);

        assertThat(after)
                .hasSameSizeAs(before)
                .doesNotContainAnyElementsOf(before)
                .allMatch(name -> name.length() <= 63);
    }

    @Test
    void more_instances_restart_no_pod_and_repeat_no_migration() {
        var before = OWN_SERVERS.render();

        var after = OWN_SERVERS.render("replicas=3");

        assertThat(after.all("Job")).isEqualTo(before.all("Job").toList());
        assertThat(after.workloads().map(Workload::pod))
                .isEqualTo(before.workloads().map(Workload::pod).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"order-service", "order-service-migration"})
    void an_added_rule_applies_to_a_service_and_to_its_migration(String policy) {
        var manifests = OWN_SERVERS.render("services.order-service.egress[0].ports[0].port=6432");

        assertThat(manifests.the("NetworkPolicy", policy).elements("/spec/egress"))
                .anyMatch(rule -> rule.at("/ports/0/port").asInt() == 6432);
    }

    @Test
    void simulators_with_an_image_of_their_own_are_not_restarted_by_an_upgrade() {
        var image = "trialImages.simulators=simulators:1.0.0";
        var before = TRIAL.render(image);

        var after = TRIAL.render(image, "image.tag=1.1.0");

        assertThat(after.the("StatefulSet", "simulators"))
                .isEqualTo(before.the("StatefulSet", "simulators"));
    }

    @Test
    void the_network_policies_can_be_turned_off() {
        assertThat(TRIAL.render("networkPolicy.enabled=false").all("NetworkPolicy")).isEmpty();
    }
}
