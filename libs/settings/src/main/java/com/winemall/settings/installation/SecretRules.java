package com.winemall.settings.installation;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

/// Validation rules for configured secrets.
public final class SecretRules {

    private static final String ACTION =
            "Set it to a new secret, the same for all instances: openssl rand -base64 32";
    private static final int LENGTH_MIN = 32;

    private SecretRules() {}

    /// @param localValue the local mall's value, which is published in this repository
    /// @return the secret's bytes
    /// @throws InvalidSettingException if it is missing, too short, or the local mall's in another
    ///   shop
    public static byte[] require(
            String property, @Nullable String value, String localValue, Environment environment) {
        if (value == null || value.isBlank()) {
            throw new InvalidSettingException(property, "is not set", ACTION);
        }
        if (value.length() < LENGTH_MIN) {
            throw new InvalidSettingException(
                    property, "has fewer than " + LENGTH_MIN + " characters", ACTION);
        }
        if (value.equals(localValue) && !LocalMall.isOn(environment)) {
            throw new InvalidSettingException(
                    property, "is the published secret of the local mall", ACTION);
        }
        return value.getBytes(StandardCharsets.UTF_8);
    }
}
