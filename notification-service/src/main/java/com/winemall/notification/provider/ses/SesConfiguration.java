package com.winemall.notification.provider.ses;

import com.winemall.notification.email.EmailSettings;
import com.winemall.notification.provider.EmailGateway;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.installation.Providers;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.DefaultRetryStrategy;
import software.amazon.awssdk.services.sesv2.SesV2Client;

/// Sends emails through SES, or through the simulator that has the same API.
@Configuration(proxyBeanMethods = false)
@Conditional(SesConfiguration.IsChosen.class)
class SesConfiguration {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

    /// The simulator checks no signature, but the SDK sends no request without one.
    private static final AwsCredentialsProvider ANY_CREDENTIALS =
            StaticCredentialsProvider.create(AwsBasicCredentials.create("simulator", "simulator"));

    @Bean
    EmailGateway sesEmailGateway(
            SesV2Client ses,
            SesSettings settings,
            EmailSettings emails,
            CurrentSettings currentSettings) {
        return new SesEmailGateway(ses, settings, emails, currentSettings);
    }

    /// The SDK's retries are turned off, because they would also resend a request whose response
    /// was lost. An email is retried from its row instead.
    @Bean
    SesV2Client ses(SesSettings settings, EmailSettings emails, Environment environment) {
        boolean isSimulator = Providers.of(environment).email() == Providers.Email.SIMULATOR;
        settings.checkEndpoint(isSimulator);
        // JDK 25 keeps only five idle connections to a host, so most emails would need a new TLS
        // handshake. It reads this property once, at the JVM's first use of HttpURLConnection.
        System.setProperty("http.maxConnections", "256");
        var builder =
                SesV2Client.builder()
                        .region(Region.of(settings.region()))
                        .credentialsProvider(credentials(settings, isSimulator))
                        .httpClient(
                                Transmission.observed(
                                        UrlConnectionHttpClient.builder()
                                                .connectionTimeout(CONNECT_TIMEOUT)
                                                .socketTimeout(emails.sendTimeout())
                                                .build()))
                        .overrideConfiguration(client ->
                                client.retryStrategy(DefaultRetryStrategy.doNotRetry())
                                        .apiCallTimeout(emails.sendTimeout()));
        if (settings.endpoint() != null) {
            builder.endpointOverride(settings.endpoint());
        }
        return builder.build();
    }

    private static AwsCredentialsProvider credentials(SesSettings settings, boolean isSimulator) {
        if (settings.accessKey() != null && settings.secretKey() != null) {
            return StaticCredentialsProvider.create(
                    AwsBasicCredentials.create(settings.accessKey(), settings.secretKey()));
        }
        return isSimulator ? ANY_CREDENTIALS : DefaultCredentialsProvider.builder().build();
    }

    static final class IsChosen implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return switch (Providers.of(context.getEnvironment()).email()) {
                case SES, SIMULATOR -> true;
                case SMTP, NONE -> false;
            };
        }
    }
}
