package com.winemall.user.identity;

import com.winemall.contracts.CustomerId;
import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.settings.installation.ProviderStatus;
import com.winemall.settings.installation.ProviderStatus.State;
import com.winemall.settings.installation.Providers;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.HttpTimeouts;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

/// Identity verification (본인인증) by PortOne: by phone or certificate, as the tax service demands.
///
/// The id of a verification is the user's id without hyphens, followed by 8 more digits. So one
/// user cannot use another user's verification. KCP allows ids of at most 40 letters and digits.
@Component
@ConditionalOnProperty(name = Providers.IDENTIFICATION, havingValue = "PORTONE")
class PortOneAdultCheckClient implements AdultCheck {

    private static final Logger log = LoggerFactory.getLogger(PortOneAdultCheckClient.class);

    private static final String SETTINGS = "winemall.identification.portone.";
    private static final String URL = "https://api.portone.io";
    private static final int DIGITS = 8;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final RestClient http;
    private final String storeId;
    private final String channelKey;
    private final IdGenerator ids;

    /// @throws InvalidSettingException if a setting without a default is missing
    @Autowired
    PortOneAdultCheckClient(
            IdentificationSettings settings, RestClient.Builder builder, IdGenerator ids) {
        this(URL, TIMEOUT, settings, builder, ids);
    }

    PortOneAdultCheckClient(
            String url,
            Duration timeout,
            IdentificationSettings settings,
            RestClient.Builder builder,
            IdGenerator ids) {
        this.ids = ids;
        this.storeId = require("store-id", settings.storeId());
        this.channelKey = require("channel-key", settings.channelKey());
        var secret = require("api-secret", Secret.valueOf(settings.apiSecret()));
        var timeouts = new HttpTimeouts(CONNECT_TIMEOUT, timeout);
        this.http =
                builder.baseUrl(url)
                        .defaultHeader(HttpHeaders.AUTHORIZATION, "PortOne " + secret)
                        .requestFactory(timeouts.requests())
                        .build();
    }

    private static String require(String setting, @Nullable String value) {
        return InvalidSettingException.require(
                SETTINGS + setting,
                value,
                "Copy it from PortOne's console, see docs/operations/payments.md");
    }

    @Override
    public Map<String, String> window(CustomerId user) {
        var id = ids.next().toString();
        var verificationId = prefix(user) + id.substring(id.length() - DIGITS);
        return Map.of(
                "provider", "PORTONE",
                "storeId", storeId,
                "channelKey", channelKey,
                "identityVerificationId", verificationId);
    }

    private static String prefix(CustomerId user) {
        return user.toString().replace("-", "");
    }

    @Override
    public Result identify(CustomerId user, String token) {
        if (!token.startsWith(prefix(user))) {
            return new Result.UnknownToken();
        }
        try {
            var verification = find(token);
            return verification == null ? new Result.NoResponse() : resultOf(verification);
        } catch (HttpClientErrorException.NotFound _) {
            return new Result.UnknownToken();
        } catch (RestClientException e) {
            log.atWarn()
                    .addKeyValue("reason", e.getClass().getSimpleName())
                    .log("identity verification provider did not respond");
            return new Result.NoResponse();
        }
    }

    /// Requests a verification that does not exist. PortOne says so only to a caller whose key it
    /// accepts.
    @Override
    public ProviderStatus probe() {
        try {
            find(ids.next().toString().replace("-", ""));
            return status(State.WORKS, null);
        } catch (HttpClientErrorException.NotFound _) {
            return status(State.WORKS, null);
        } catch (HttpClientErrorException.Unauthorized | HttpClientErrorException.Forbidden e) {
            return status(State.KEY_REJECTED, "HTTP " + e.getStatusCode().value());
        } catch (RestClientException e) {
            return status(State.NO_RESPONSE, e.getMostSpecificCause().getClass().getSimpleName());
        }
    }

    private static ProviderStatus status(State state, @Nullable String detail) {
        return new ProviderStatus(Providers.Identification.PORTONE.name(), state, detail);
    }

    private @Nullable Verification find(String id) {
        return http.get()
                .uri("/identity-verifications/{id}?storeId={storeId}", id, storeId)
                .retrieve()
                .body(Verification.class);
    }

    private static Result resultOf(Verification verification) {
        var person = verification.verifiedCustomer();
        if (!verification.status().equals("VERIFIED") || person == null) {
            return new Result.UnknownToken();
        }
        if (person.ci() == null || person.birthDate() == null) {
            // Kakao's certificate at KG Inicis, and all certificates at KCP, come without a CI
            // unless the merchant's contract includes it.
            log.warn("identification without CI or birth date; see docs/operations/payments.md");
            return new Result.Incomplete();
        }
        return new Result.Identified(person.ci(), person.birthDate().getYear());
    }

    private record Verification(String status, @Nullable Person verifiedCustomer) {}

    /// @param ci the connecting information, which is the same wherever a person is identified
    private record Person(@Nullable String ci, @Nullable LocalDate birthDate) {

        @Override
        public String toString() {
            return "Person[secret]";
        }
    }

    /// Settings for PortOne's identity verification. The secret, the store's id and the channel's
    /// key come from PortOne's console. If PortOne is the agency, the service does not start
    /// without them. The store's id and the secret default to those of the payments, see
    /// `application.yaml`.
    @ConfigurationProperties("winemall.identification.portone")
    record IdentificationSettings(
            @Nullable Secret apiSecret, @Nullable String storeId, @Nullable String channelKey) {}
}
