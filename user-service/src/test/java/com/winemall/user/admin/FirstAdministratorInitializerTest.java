package com.winemall.user.admin;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.starter.secret.Secret;
import com.winemall.user.admin.FirstAdministratorInitializer.AdminSettings;
import java.io.IOException;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.io.ClassPathResource;
import org.springframework.mock.env.MockEnvironment;

class FirstAdministratorInitializerTest {

    private final MockEnvironment anywhere = new MockEnvironment();

    @Test
    void the_local_malls_password_is_rejected_elsewhere() throws IOException {
        var settings =
                new AdminSettings("chief@example.test", new Secret(passwordOfTheLocalMall()));
        var local = new MockEnvironment();
        local.setActiveProfiles("local");

        assertThatCode(() -> start(settings, local)).doesNotThrowAnyException();
        assertThatThrownBy(() -> start(settings, anywhere))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessage("winemall.admin.password is the local mall's");
    }

    @ParameterizedTest
    @CsvSource({
        "chief@example.test,",
        "chief@example.test, too short",
        "chief, long enough to be one",
        ", winemall-admin"
    })
    void an_unusable_or_well_known_account_prevents_the_start(String email, String password) {
        var settings = new AdminSettings(email, password == null ? null : new Secret(password));

        assertThatThrownBy(() -> start(settings, anywhere))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageStartingWith("winemall.admin.");
    }

    @Test
    void without_an_address_no_administrator_is_registered() {
        var administrator = start(new AdminSettings(null, null), anywhere);

        assertThatCode(() -> administrator.run(null)).doesNotThrowAnyException();
    }

    private static FirstAdministratorInitializer start(
            AdminSettings settings, MockEnvironment environment) {
        return new FirstAdministratorInitializer(settings, environment, null, null, null);
    }

    private static String passwordOfTheLocalMall() throws IOException {
        var settings =
                new YamlPropertySourceLoader()
                        .load("local", new ClassPathResource("application-local.yaml"))
                        .getFirst();
        return Objects.toString(settings.getProperty("winemall.admin.password"));
    }
}
