package com.winemall.k8s;

import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/// The settings of a service, by the names of their environment variables.
final class SettingNames {

    private final Set<String> variables;
    private final Set<String> maps;

    /// @param names the setting names, as written in configuration files
    /// @param maps the settings that are maps with arbitrary keys
    SettingNames(Collection<String> names, Collection<String> maps) {
        this.variables =
                names.stream().map(SettingNames::variable).collect(Collectors.toUnmodifiableSet());
        this.maps =
                maps.stream()
                        .map(map -> variable(map) + "_")
                        .collect(Collectors.toUnmodifiableSet());
    }

    /// The OpenTelemetry library reads the variables that begin with `OTEL_`.
    boolean isKnown(String variable) {
        return variables.contains(variable)
                || variable.startsWith("OTEL_")
                || maps.stream().anyMatch(variable::startsWith);
    }

    /// Spring Boot's rule: dots become underscores, dashes are removed.
    static String variable(String name) {
        return name.replace("-", "").replace('.', '_').toUpperCase(Locale.ROOT);
    }
}
