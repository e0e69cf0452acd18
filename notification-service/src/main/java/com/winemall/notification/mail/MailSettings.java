package com.winemall.notification.mail;

import com.winemall.starter.secret.Secret;
import jakarta.validation.constraints.DecimalMax;
import jakarta.validation.constraints.DecimalMin;
import jakarta.validation.constraints.NotBlank;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/// @param from sender address, verified at SES
/// @param staffLanguage of mails to staff
/// @param reminderLead how long before the payment deadline a reminder is sent; there is none if
///   less than twice this is left when the order is accepted
/// @param pickupReminderLead how long before the pick-up deadline a reminder is sent
/// @param perSecond mails sent in a second, by all instances together; 14 is the limit of a new SES
///   account
/// @param lease how long an instance may take for a mail that it has claimed
/// @param sendTimeout of one call to SES
@Validated
@ConfigurationProperties("winemall.mail")
public record MailSettings(
        @NotBlank String from,
        @DefaultValue("KO") MailLanguage staffLanguage,
        @DefaultValue("1m") Duration reminderLead,
        @DefaultValue("3d") Duration pickupReminderLead,
        @DefaultValue("14") @DecimalMin("0.1") @DecimalMax("10000") double perSecond,
        @DefaultValue("60s") Duration lease,
        @DefaultValue("10s") Duration sendTimeout,
        @DefaultValue Unsubscribe unsubscribe) {

    public MailSettings {
        if (lease.compareTo(sendTimeout.multipliedBy(2)) < 0) {
            throw new IllegalArgumentException(
                    "winemall.mail.lease has to be at least twice winemall.mail.send-timeout");
        }
        if (!reminderLead.isPositive()) {
            throw new IllegalArgumentException("winemall.mail.reminder-lead has to be positive");
        }
    }

    /// @param secret key of the links in restock notices, the same for all instances; a new one
    ///   makes the links in earlier mails invalid
    record Unsubscribe(@Nullable Secret secret) {}
}
