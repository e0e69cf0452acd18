package com.winemall.starter;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.io.ClassPathResource;

/// Adds `service-defaults.yaml` with the lowest precedence, so that a service's `application.yaml`
/// contains only what differs. Reactive applications are skipped: the gateway has this class on its
/// class path in the all-in-one process, but must not get these defaults.
final class ServiceDefaults implements EnvironmentPostProcessor {

    private static final String FILE = "service-defaults.yaml";

    @Override
    public void postProcessEnvironment(
            ConfigurableEnvironment environment, SpringApplication application) {
        if ("reactive".equals(environment.getProperty("spring.main.web-application-type"))) {
            return;
        }
        try {
            new YamlPropertySourceLoader()
                    .load(FILE, new ClassPathResource(FILE))
                    .forEach(environment.getPropertySources()::addLast);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
