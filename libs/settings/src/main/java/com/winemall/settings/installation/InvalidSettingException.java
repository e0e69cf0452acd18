package com.winemall.settings.installation;

import org.jspecify.annotations.Nullable;

/// Thrown at startup for an invalid setting. The message never contains the value, which may be a
/// secret.
public final class InvalidSettingException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final String action;

    /// @param action the fix for the operator to apply
    public InvalidSettingException(String property, String reason, String action) {
        this(property + " " + reason, action);
    }

    /// @param action the fix for the operator to apply
    public InvalidSettingException(String message, String action) {
        super(message);
        this.action = action;
    }

    /// @param value the configured value; null or blank if it is missing
    /// @return the value of a setting without a default
    /// @throws InvalidSettingException if it is missing
    public static String require(String property, @Nullable String value, String action) {
        if (value == null || value.isBlank()) {
            throw new InvalidSettingException(property, "is not set", action);
        }
        return value;
    }

    /// Returns what the operator has to do.
    public String action() {
        return action;
    }
}
