package com.winemall.notification.sending;

import com.winemall.contracts.OrderId;
import com.winemall.notification.content.EmailKind;
import com.winemall.notification.provider.SendResult;
import com.winemall.starter.clients.api.order.PaymentDueLookupApi.PaymentDue;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClientException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Checks an email that asks for a payment by a deadline against its order, just before it is sent.
/// The events that would cancel or correct it may be delayed for as long as Kafka is down.
@Component
class RequestToPayChecker {

    private static final String DEADLINE = "paymentDueAt";

    private static final Set<EmailKind> KINDS =
            Set.of(
                    EmailKind.PAYMENT_REQUEST,
                    EmailKind.RESERVED_AFTER_WAIT,
                    EmailKind.PAYMENT_REMINDER,
                    EmailKind.PAYMENT_REQUEST_REVISED,
                    EmailKind.PAYMENT_INSTRUCTIONS,
                    EmailKind.OFFLINE_PAYMENT_REMINDER);

    private final PaymentDueClient payments;

    RequestToPayChecker(PaymentDueClient payments) {
        this.payments = payments;
    }

    boolean concerns(ClaimedEmail email) {
        return requestIn(email) != null;
    }

    Verdict check(ClaimedEmail email) {
        var content = requestIn(email);
        if (content == null) {
            return new Verdict.Send(email);
        }
        PaymentDue due;
        try {
            due = payments.of(new OrderId(UUID.fromString(content.path("orderId").asString())));
        } catch (RestClientException e) {
            return later(
                    "the order could not be checked: order-service did not respond (%s)"
                            .formatted(e.getMostSpecificCause().getClass().getSimpleName()));
        }
        return switch (due.state()) {
            case DUE -> send(email, content, due);
            case AWAITS_REQUEST ->
                    email.kind() == EmailKind.PAYMENT_REMINDER
                            ? later("the payment request is not sent yet")
                            : send(email, content, due);
            case UNDECIDED -> later("the order cannot be paid at this moment");
            case NOT_DUE ->
                    new Verdict.Skip(
                            new SendResult.Obsolete("the order needs no payment any more"));
        };
    }

    private static Verdict send(ClaimedEmail email, ObjectNode content, PaymentDue due) {
        content.put(DEADLINE, Objects.requireNonNull(due.deadline()).toString());
        return new Verdict.Send(email.withContent(content.toString()));
    }

    private static Verdict later(String reason) {
        return new Verdict.Skip(new SendResult.Postponed(reason));
    }

    /// Returns the email's content, or null unless it asks for a payment by a deadline.
    private static @Nullable ObjectNode requestIn(ClaimedEmail email) {
        if (!KINDS.contains(email.kind())) {
            return null;
        }
        var content = (ObjectNode) JsonMapper.shared().readTree(email.content());
        return content.hasNonNull(DEADLINE) ? content : null;
    }

    sealed interface Verdict {

        /// @param email the email with the order's present deadline
        record Send(ClaimedEmail email) implements Verdict {}

        record Skip(SendResult result) implements Verdict {}
    }
}
