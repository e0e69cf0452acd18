package com.winemall.product.replenishment;

import com.winemall.product.ProductProblem;
import com.winemall.product.replenishment.DeliveryController.DeliveryNotice;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.secret.SecretSetting;
import com.winemall.starter.secret.WebhookSigner;
import com.winemall.starter.web.ProblemException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Type;
import java.time.Clock;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.core.MethodParameter;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpInputMessage;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.servlet.mvc.method.annotation.RequestBodyAdviceAdapter;

/// Verifies the signature of a delivery notice over its raw bytes, before the JSON is parsed.
@ControllerAdvice
class SignatureVerificationAdvice extends RequestBodyAdviceAdapter {

    private static final byte[] NOTHING = new byte[0];
    private static final SecretSetting SECRET =
            new SecretSetting(
                    "winemall.replenishment.deliveries.secret",
                    "whsec_dGhlc2UgZGVsaXZlcmllcyBhcmUgZm9yIHRoZSBsb2NhbCBtYWxsIG9ubHk=");

    /// The largest difference between a signature's time and our clock.
    private static final Duration TOLERANCE = Duration.ofMinutes(5);

    private final WebhookSigner signatures;

    SignatureVerificationAdvice(DeliverySettings settings, Environment environment, Clock clock) {
        this.signatures =
                new WebhookSigner(SECRET, settings.secret(), TOLERANCE, environment, clock);
    }

    @Override
    public boolean supports(
            MethodParameter parameter,
            Type targetType,
            Class<? extends HttpMessageConverter<?>> converterType) {
        return targetType == DeliveryNotice.class;
    }

    @Override
    public HttpInputMessage beforeBodyRead(
            HttpInputMessage message,
            MethodParameter parameter,
            Type targetType,
            Class<? extends HttpMessageConverter<?>> converterType)
            throws IOException {
        var body = message.getBody().readAllBytes();
        check(message.getHeaders(), body);
        return new HttpInputMessage() {

            @Override
            public HttpHeaders getHeaders() {
                return message.getHeaders();
            }

            @Override
            public InputStream getBody() {
                return new ByteArrayInputStream(body);
            }
        };
    }

    @Override
    public @Nullable Object handleEmptyBody(
            @Nullable Object body,
            HttpInputMessage message,
            MethodParameter parameter,
            Type targetType,
            Class<? extends HttpMessageConverter<?>> converterType) {
        check(message.getHeaders(), NOTHING);
        return body;
    }

    private void check(HttpHeaders headers, byte[] body) {
        if (!signatures.areValid(headers::getFirst, body)) {
            throw new ProblemException(
                    ProductProblem.BAD_SIGNATURE,
                    "The headers webhook-id, webhook-timestamp and webhook-signature do not match"
                            + " the body, or are too old");
        }
    }

    /// @param secret the supplier's signing secret: `whsec_` followed by the base64 key
    @ConfigurationProperties("winemall.replenishment.deliveries")
    record DeliverySettings(@Nullable Secret secret) {}
}
