package com.winemall.settings;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;

/// Stops the start if the environment has a `WINEMALL_` variable that nothing reads. Spring would
/// ignore it, and the operator would believe that it is in force.
final class UnknownVariables implements EnvironmentPostProcessor {

    @Override
    public void postProcessEnvironment(
            ConfigurableEnvironment environment, SpringApplication application) {
        new KnownSettings().requireKnown(environment.getSystemEnvironment().keySet());
    }
}
