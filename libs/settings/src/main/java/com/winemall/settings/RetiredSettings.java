package com.winemall.settings;

import org.apache.commons.logging.Log;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.logging.DeferredLogFactory;
import org.springframework.core.env.ConfigurableEnvironment;

/// Warns of each retired setting that is still set, in a variable, an argument or a file. The
/// service starts anyway, so that an upgrade needs no configuration change.
final class RetiredSettings implements EnvironmentPostProcessor {

    private final Log log;

    RetiredSettings(DeferredLogFactory logs) {
        this.log = logs.getLog(RetiredSettings.class);
    }

    @Override
    public void postProcessEnvironment(
            ConfigurableEnvironment environment, SpringApplication application) {
        for (var setting : new KnownSettings().retired()) {
            // A list or a map is set if one of its elements is.
            var name = setting.name().replaceFirst("(\\[]|\\.\\*).*", "");
            if (isSet(ConfigurationPropertyName.of(name), environment)) {
                log.warn(
                        "%s (%s) is no longer a setting and has no effect; remove it"
                                .formatted(name, setting.variable()));
            }
        }
    }

    private static boolean isSet(
            ConfigurationPropertyName name, ConfigurableEnvironment environment) {
        for (var source : ConfigurationPropertySources.get(environment)) {
            if (source.getConfigurationProperty(name) != null
                    || source.containsDescendantOf(name) == ConfigurationPropertyState.PRESENT) {
                return true;
            }
        }
        return false;
    }
}
