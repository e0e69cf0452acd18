package com.winemall.notification.template;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.ProductId;
import com.winemall.notification.email.EmailSettings;
import com.winemall.notification.sending.Recipient;
import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.settings.installation.ShopUrl;
import com.winemall.starter.secret.SecretSetting;
import java.net.URI;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/// Links that unsubscribe without a login. They do not expire, since an email may be read late. The
/// token that ends the restock notices of one customer for one product is both ids and their HMAC.
@Component
public class UnsubscribeLinkService {

    private static final SecretSetting SETTING =
            new SecretSetting(
                    "winemall.email.unsubscribe.secret", "these-links-are-for-the-local-mall-only");

    private static final String PATH = "/api/restock-subscriptions/unsubscribe?token=";
    private static final String MARKETING_PATH = "/api/marketing/unsubscribe?token=";
    private static final String ALGORITHM = "HmacSHA256";

    /// Part of the signed text, so that a signature made for another purpose is not valid here.
    private static final byte[] PURPOSE =
            "restock-unsubscribe/1".getBytes(StandardCharsets.US_ASCII);

    private final URI shop;
    private final SecretKeySpec key;

    /// @throws InvalidSettingException if the secret is missing, short, or the local mall's
    UnsubscribeLinkService(EmailSettings settings, ShopUrl url, Environment environment) {
        this.shop = url.base();
        this.key =
                new SecretKeySpec(
                        SETTING.require(settings.unsubscribe().secret(), environment), ALGORITHM);
    }

    public URI to(CustomerId customer, ProductId product) {
        return URI.create(shop + PATH + token(customer, product));
    }

    /// Returns the link that withdraws the recipient's consent to marketing, or null if there is no
    /// consent. It leads to user-service, which has issued its token.
    public @Nullable URI fromMarketing(Recipient recipient) {
        var token = recipient.unsubscribeToken();
        return token == null ? null : URI.create(shop + MARKETING_PATH + token);
    }

    /// Returns the customer and the product of a token, or empty if the token is not valid.
    public Optional<Subscription> read(@Nullable String token) {
        var text = Objects.requireNonNullElse(token, "");
        try {
            var ids = ByteBuffer.wrap(Base64.getUrlDecoder().decode(text));
            var customer = new CustomerId(new UUID(ids.getLong(), ids.getLong()));
            var product = new ProductId(new UUID(ids.getLong(), ids.getLong()));
            boolean valid =
                    MessageDigest.isEqual(
                            token(customer, product).getBytes(StandardCharsets.UTF_8),
                            text.getBytes(StandardCharsets.UTF_8));
            return valid ? Optional.of(new Subscription(customer, product)) : Optional.empty();
        } catch (IllegalArgumentException | BufferUnderflowException _) {
            return Optional.empty();
        }
    }

    private String token(CustomerId customer, ProductId product) {
        var ids =
                ByteBuffer.allocate(4 * Long.BYTES)
                        .putLong(customer.value().getMostSignificantBits())
                        .putLong(customer.value().getLeastSignificantBits())
                        .putLong(product.value().getMostSignificantBits())
                        .putLong(product.value().getLeastSignificantBits())
                        .array();
        try {
            var mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            mac.update(PURPOSE);
            var token = ByteBuffer.allocate(ids.length + mac.getMacLength()).put(ids);
            return Base64.getUrlEncoder()
                    .withoutPadding()
                    .encodeToString(token.put(mac.doFinal(ids)).array());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HmacSHA256 is missing", e);
        }
    }

    public record Subscription(CustomerId customer, ProductId product) {}
}
