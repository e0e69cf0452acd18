package com.winemall.notification.mail.ses;

import com.winemall.notification.mail.MailSettings;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.DefaultRetryStrategy;
import software.amazon.awssdk.services.sesv2.SesV2Client;

@Configuration(proxyBeanMethods = false)
class SesConfiguration {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

    /// The SDK's retries are turned off, because they would also repeat a request whose answer was
    /// lost. A mail is retried from its row instead.
    @Bean
    SesV2Client ses(SesSettings settings, MailSettings mails) {
        // By default the JDK keeps only five idle connections to a host, so most mails would need a
        // new TLS handshake.
        System.setProperty("http.maxConnections", "256");
        var builder =
                SesV2Client.builder()
                        .region(Region.of(settings.region()))
                        .credentialsProvider(credentials(settings))
                        .httpClient(
                                Transmission.observed(
                                        UrlConnectionHttpClient.builder()
                                                .connectionTimeout(CONNECT_TIMEOUT)
                                                .socketTimeout(mails.sendTimeout())
                                                .build()))
                        .overrideConfiguration(client ->
                                client.retryStrategy(DefaultRetryStrategy.doNotRetry())
                                        .apiCallTimeout(mails.sendTimeout()));
        if (settings.endpoint() != null) {
            builder.endpointOverride(settings.endpoint());
        }
        return builder.build();
    }

    private static AwsCredentialsProvider credentials(SesSettings settings) {
        return settings.accessKey() == null || settings.secretKey() == null
                ? DefaultCredentialsProvider.builder().build()
                : StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(settings.accessKey(), settings.secretKey()));
    }
}
