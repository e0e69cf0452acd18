package com.winemall.starter.secret;

import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.settings.installation.SecretRules;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

/// A secret that is required at startup. The local mall's value is published in this repository, so
/// it is rejected everywhere else.
///
/// @param property the property name
/// @param localValue the local mall's value
public record SecretSetting(String property, String localValue) {

    /// @return the secret's bytes
    /// @throws InvalidSettingException if it is missing, too short or the local mall's
    public byte[] require(@Nullable Secret configured, Environment environment) {
        return SecretRules.require(property, Secret.valueOf(configured), localValue, environment);
    }
}
