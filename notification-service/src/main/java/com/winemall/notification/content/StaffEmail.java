package com.winemall.notification.content;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.ReplenishmentId;
import com.winemall.contracts.user.SecurityChange;
import com.winemall.tokens.Role;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Emails to the merchant and to the shop's staff.
public sealed interface StaffEmail extends EmailContent {

    /// Notifies subscribed staff of a paid order. It contains no data about the customer.
    ///
    /// @param storeName the pick-up location; null if the order is shipped or staff decide
    record NewOrder(
            OrderId orderId,
            Amount total,
            List<Line> lines,
            @Nullable LocalizedText storeName,
            boolean toAddress)
            implements StaffEmail {

        public NewOrder {
            lines = List.copyOf(lines);
        }
    }

    /// For the merchant.
    record RefundFailed(OrderId orderId, Amount amount, String reason) implements StaffEmail {}

    /// For the merchant.
    ///
    /// @param respondBy the deadline for evidence; absent if the provider names none
    /// @param refundable true for an inquiry, which a refund can still close
    record PaymentDisputed(
            OrderId orderId,
            Amount amount,
            String reason,
            @Nullable Instant respondBy,
            @Nullable Boolean refundable)
            implements StaffEmail {}

    /// Notifies the merchant of the public withdrawal form's use. It contains nothing that was
    /// typed.
    ///
    /// @param orderId the order whose returns have started; null if statements await a review
    record WithdrawalNotice(@Nullable OrderId orderId) implements StaffEmail {}

    /// For the stock manager: no further request is made to the supplier.
    ///
    /// @param attempts the number of requests sent to the supplier
    record ReplenishmentFailed(
            ProductId productId,
            ReplenishmentId replenishmentId,
            LocalizedText title,
            int quantity,
            int attempts,
            String lastError,
            Instant failedAt)
            implements StaffEmail {}

    /// For the ad manager.
    record AdSuspension(ProductId productId, LocalizedText title, Instant depletedAt)
            implements StaffEmail {}

    /// For the ad manager.
    record AdResumption(ProductId productId, LocalizedText title, Instant backAt)
            implements StaffEmail {}

    /// Notifies an administrator that an alert has started firing, or is resolved.
    ///
    /// @param alertName the rule's name, under which the runbook explains it
    /// @param since when the condition began
    record Alert(
            String alertName,
            LocalizedText summary,
            List<String> services,
            Instant since,
            boolean resolved)
            implements StaffEmail {

        public Alert {
            services = List.copyOf(services);
        }
    }

    /// Notifies an administrator of a change that an intruder would make.
    ///
    /// @param subjects the affected resources, such as an API key's name
    /// @param roles the roles granted to the key or user
    /// @param administrator the name of the account that has made or caused the change
    record SecurityNotice(
            SecurityChange change,
            List<String> subjects,
            List<Role> roles,
            String administrator,
            Instant at)
            implements StaffEmail {

        public SecurityNotice {
            subjects = List.copyOf(subjects);
            roles = List.copyOf(roles);
        }
    }

    /// Notifies an administrator that an integration no longer receives its webhooks.
    ///
    /// @param host the host of the URL, whose path may be a secret
    /// @param turnedOff whether the endpoint has responded with 410; otherwise the shop keeps
    ///   retrying
    /// @param since the time of the first of the consecutive failed requests
    record WebhookFailing(
            UUID webhookId, String integration, String host, boolean turnedOff, Instant since)
            implements StaffEmail {}

    /// Shows an administrator that emails arrive, and how they look.
    record TestEmail() implements StaffEmail {}
}
