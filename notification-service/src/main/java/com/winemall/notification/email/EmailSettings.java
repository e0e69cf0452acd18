package com.winemall.notification.email;

import com.winemall.contracts.Language;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.starter.secret.Secret;
import jakarta.validation.constraints.DecimalMax;
import jakarta.validation.constraints.DecimalMin;
import jakarta.validation.constraints.PositiveOrZero;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/// @param from the sender's address, see `FromAddress`; the provider has to accept it
/// @param staffLanguage the language of staff emails; defaults to the shop's primary language
/// @param pickupReminderLead how long before the pick-up deadline a reminder is sent
/// @param perSecond the rate limit in emails per second across all instances; see
///   [SendingLimitCache#perSecond]
/// @param beyondShareMax the maximum number of emails per customer per day beyond their share of
///   the queue
/// @param lease how long an instance may take for an email that it has claimed
/// @param sendTimeout the timeout of one provider request
@Validated
@ConfigurationProperties("winemall.email")
public record EmailSettings(
        @Nullable String from,
        @Nullable Language staffLanguage,
        @DefaultValue("3d") Duration pickupReminderLead,
        @DecimalMin("0.1") @DecimalMax("10000") @Nullable Double perSecond,
        @DefaultValue("200") @PositiveOrZero int beyondShareMax,
        @DefaultValue("60s") Duration lease,
        @DefaultValue("10s") Duration sendTimeout,
        @DefaultValue Unsubscribe unsubscribe) {

    public EmailSettings {
        if (lease.compareTo(sendTimeout.multipliedBy(2)) < 0) {
            throw new IllegalArgumentException(
                    "winemall.email.lease has to be at least twice winemall.email.send-timeout");
        }
    }

    /// Returns the language of emails to staff. Unless it is set, it is the shop's main language.
    public Language staffLanguageIn(ShopSettings shop) {
        return staffLanguage == null ? shop.language() : staffLanguage;
    }

    /// @throws InvalidSettingException if the sender is not set
    public String requireFrom() {
        return InvalidSettingException.require(
                "winemall.email.from",
                from,
                "Set it to an address that your email provider accepts");
    }

    /// @param secret the key for unsubscribe links in back-in-stock emails, shared by all
    ///   instances; changing it invalidates earlier links
    public record Unsubscribe(@Nullable Secret secret) {}
}
