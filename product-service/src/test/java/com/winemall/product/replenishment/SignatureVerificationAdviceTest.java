package com.winemall.product.replenishment;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.product.replenishment.SignatureVerificationAdvice.DeliverySettings;
import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.starter.secret.Secret;
import com.winemall.test.TestClock;
import java.time.Instant;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.config.YamlPropertiesFactoryBean;
import org.springframework.core.io.ClassPathResource;
import org.springframework.mock.env.MockEnvironment;

class SignatureVerificationAdviceTest {

    @Test
    void the_secret_of_the_local_mall_is_good_for_the_local_mall_only() {
        var local = new MockEnvironment();
        local.setActiveProfiles("local");

        assertThatCode(() -> start(local)).doesNotThrowAnyException();
        assertThatThrownBy(() -> start(new MockEnvironment()))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining("local mall");
    }

    private static SignatureVerificationAdvice start(MockEnvironment environment) {
        var yaml = new YamlPropertiesFactoryBean();
        yaml.setResources(new ClassPathResource("application-local.yaml"));
        var secret =
                Objects.requireNonNull(yaml.getObject())
                        .getProperty("winemall.replenishment.deliveries.secret");
        return new SignatureVerificationAdvice(
                new DeliverySettings(new Secret(secret)),
                environment,
                new TestClock(Instant.EPOCH));
    }
}
