package com.winemall.starter.secret;

import com.winemall.settings.InvalidSetting;
import com.winemall.settings.LocalMall;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

/// A secret that a service does not start without. The local mall's value is published in this
/// repository, so it is refused everywhere else.
///
/// @param property name of the setting
/// @param localValue the local mall's value
public record SecretSetting(String property, String localValue) {

    private static final String ACTION =
            "Set it to a new secret, the same for all instances: openssl rand -base64 32";
    private static final int LENGTH_MIN = 32;

    /// @return the secret's bytes
    /// @throws InvalidSetting if it is missing, too short or the local mall's
    public byte[] require(@Nullable Secret given, Environment environment) {
        if (given == null || given.value().isBlank()) {
            throw new InvalidSetting(property, "is not set", ACTION);
        }
        if (given.value().length() < LENGTH_MIN) {
            throw new InvalidSetting(
                    property, "has fewer than " + LENGTH_MIN + " characters", ACTION);
        }
        if (given.value().equals(localValue) && !LocalMall.isOn(environment)) {
            throw new InvalidSetting(property, "is the published secret of the local mall", ACTION);
        }
        return given.value().getBytes(StandardCharsets.UTF_8);
    }
}
