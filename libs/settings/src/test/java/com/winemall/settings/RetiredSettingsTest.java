package com.winemall.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.StandardEnvironment;

@ExtendWith(OutputCaptureExtension.class)
class RetiredSettingsTest {

    private static final String WARNING = "is no longer a setting and has no effect; remove it";

    @Test
    void a_service_with_a_retired_variable_starts_and_warns(CapturedOutput log) {
        start(Map.of("WINEMALL_FIRSTCOME_BATCHMAX", "20"));

        assertThat(warnings(log))
                .singleElement()
                .asString()
                .contains("WARN", "winemall.first-come.batch-max (WINEMALL_FIRSTCOME_BATCHMAX)");
    }

    @Test
    void a_service_with_a_retired_property_starts_and_warns(CapturedOutput log) {
        start(Map.of(), "--winemall.first-come.takeoverDelay=1s");

        assertThat(warnings(log))
                .singleElement()
                .asString()
                .contains("WARN", "winemall.first-come.takeover-delay");
    }

    @Test
    void a_retired_map_is_found_by_any_of_its_keys(CapturedOutput log) {
        start(Map.of("WINEMALL_TIMEOUTS_PAYMENT", "20s"));

        assertThat(warnings(log)).singleElement().asString().contains("winemall.timeouts");
    }

    @Test
    void a_service_with_only_current_settings_does_not_warn(CapturedOutput log) {
        start(Map.of("WINEMALL_SHOP_ZONE", "UTC"), "--winemall.first-come.receipt-key=any");

        assertThat(warnings(log)).isEmpty();
    }

    @Test
    void no_retired_setting_is_still_known() {
        var settings = new KnownSettings();

        assertThat(settings.retired())
                .isNotEmpty()
                .noneMatch(setting -> settings.knows(setting.variable()));
    }

    private static void start(Map<String, Object> variables, String... arguments) {
        var application = new SpringApplication(RetiredSettingsTest.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        application.setBannerMode(Banner.Mode.OFF);
        application.setEnvironment(
                new StandardEnvironment() {
                    @Override
                    public Map<String, Object> getSystemEnvironment() {
                        return variables;
                    }
                });
        try (var context = application.run(arguments)) {
            assertThat(context.isRunning()).isTrue();
        }
    }

    private static List<String> warnings(CapturedOutput log) {
        return log.getAll().lines().filter(line -> line.contains(WARNING)).toList();
    }
}
