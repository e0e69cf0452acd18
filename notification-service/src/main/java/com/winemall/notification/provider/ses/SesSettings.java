package com.winemall.notification.provider.ses;

import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.settings.installation.Providers;
import jakarta.validation.constraints.NotBlank;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.validation.annotation.Validated;

/// @param endpoint the endpoint override: a VPC endpoint or the simulator
/// @param accessKey the AWS access key; without it, credentials come from AWS's default chain:
///   environment, profile, or the role of the pod, container or instance
/// @param configurationSet the SES configuration set that reports deliveries, bounces and
///   complaints
@Validated
@ConfigurationProperties("winemall.email.ses")
record SesSettings(
        @Nullable URI endpoint,
        @NotBlank String region,
        @Nullable String accessKey,
        @Nullable String secretKey,
        @Nullable String configurationSet) {

    SesSettings {
        if ((accessKey == null) != (secretKey == null)) {
            throw new IllegalArgumentException(
                    "winemall.email.ses.access-key and secret-key have to be set together");
        }
    }

    /// Keeps a real shop from sending its emails to the simulator, and a trial from sending them to
    /// Amazon. Amazon's endpoints all use HTTPS.
    ///
    /// @throws InvalidSettingException if the endpoint does not fit the provider
    void checkEndpoint(boolean isSimulator) {
        if (isSimulator && endpoint == null) {
            throw new InvalidSettingException(
                    "winemall.email.ses.endpoint",
                    "is not set",
                    "Set it to the simulator's address");
        }
        if (!isSimulator && endpoint != null && !"https".equals(endpoint.getScheme())) {
            throw new InvalidSettingException(
                    "winemall.email.ses.endpoint",
                    "does not use HTTPS, so it is not one of Amazon's",
                    "Remove it, or set " + Providers.EMAIL + "=SIMULATOR to try the shop out");
        }
    }
}
