package com.winemall.settings.installation;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;

/// Fails startup on an unknown `WINEMALL_` environment variable. Spring would ignore it, and the
/// operator would believe that it is in force.
final class UnknownVariableCheck implements EnvironmentPostProcessor {

    @Override
    public void postProcessEnvironment(
            ConfigurableEnvironment environment, SpringApplication application) {
        new KnownSettings().requireKnown(environment.getSystemEnvironment().keySet());
    }
}
