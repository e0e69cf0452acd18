package com.winemall.settings.installation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.mock.env.MockEnvironment;

class ServiceKeysTest {

    private static final String OLD = "the-old-key-of-this-test-0123456789";
    private static final String NEW = "the-new-key-of-this-test-0123456789";

    @Test
    void instances_accept_each_other_during_each_step_of_a_rotation() {
        var steps = List.of(keys(OLD), keys(OLD + "," + NEW), keys(NEW + ", " + OLD), keys(NEW));

        for (int i = 1; i < steps.size(); i++) {
            assertThat(steps.get(i).accepts(steps.get(i - 1).sent())).isTrue();
            assertThat(steps.get(i - 1).accepts(steps.get(i).sent())).isTrue();
        }
        assertThat(steps.getLast().accepts(OLD)).isFalse();
        assertThat(steps.getLast().accepts("")).isFalse();
    }

    @Test
    void only_the_local_mall_starts_without_a_key_of_its_own() {
        var local = new MockEnvironment();
        local.setActiveProfiles(LocalMall.PROFILE);
        var published = new ServiceKeys(local).sent();

        assertThatThrownBy(() -> new ServiceKeys(new MockEnvironment()))
                .hasMessageStartingWith("winemall.service-keys is not set");
        for (var configured :
                List.of("", "short", OLD + ",", OLD + " " + NEW, OLD + "," + published)) {
            assertThatThrownBy(() -> keys(configured))
                    .isInstanceOf(InvalidSettingException.class)
                    .hasMessageNotContaining(OLD);
        }
    }

    private static ServiceKeys keys(String configured) {
        return new ServiceKeys(
                new MockEnvironment().withProperty(ServiceKeys.PROPERTY, configured));
    }
}
