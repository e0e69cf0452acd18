package com.winemall.notification.provider.smtp;

import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.starter.secret.Secret;
import jakarta.validation.constraints.PositiveOrZero;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/// @param host the SMTP host; setting it enables SMTP
/// @param security the transport security; by default `TLS` on port 465, and `STARTTLS` on any
///   other
/// @param username the SMTP username; empty if the server needs no login
/// @param sslBundle the name of one of Spring's SSL bundles, for a server whose CA the JVM does not
///   know
/// @param dailyQuota the most emails that the provider accepts in 24 hours; 0 if it has no limit
@Validated
@ConfigurationProperties("winemall.email.smtp")
record SmtpSettings(
        @Nullable String host,
        @DefaultValue("587") int port,
        @Nullable Security security,
        @DefaultValue("") String username,
        @Nullable Secret password,
        @DefaultValue("") String sslBundle,
        @DefaultValue("2000") @PositiveOrZero long dailyQuota) {

    private static final int TLS_PORT = 465;

    enum Security {
        /// The connection begins unencrypted, and has to be encrypted before anything is sent.
        STARTTLS,
        /// The connection is encrypted from its start.
        TLS,
        /// Nothing is encrypted. This is for a relay in the shop's own network.
        NONE
    }

    Security securityOrDefault() {
        if (security != null) {
            return security;
        }
        return port == TLS_PORT ? Security.TLS : Security.STARTTLS;
    }

    String requireHost() {
        return InvalidSettingException.require(
                "winemall.email.smtp.host", host, "Set it to the name of your email server");
    }

    /// @throws InvalidSettingException if it is missing, or would be sent unencrypted
    String requirePassword() {
        if (security == Security.NONE) {
            throw new InvalidSettingException(
                    "winemall.email.smtp.security",
                    "is NONE, so the password would be sent unencrypted",
                    "Use STARTTLS or TLS, or remove winemall.email.smtp.username");
        }
        return InvalidSettingException.require(
                "winemall.email.smtp.password",
                Secret.valueOf(password),
                "Set it, or remove winemall.email.smtp.username");
    }
}
