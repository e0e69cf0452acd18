package com.winemall.notification.order;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.Purchase;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailId;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class OrderProgressListenerTest {

    private static final OrderId ORDER = new OrderId(new UUID(0, 1));
    private static final CustomerId CUSTOMER = new CustomerId(new UUID(0, 2));
    private static final Instant NOW = Instant.parse("2026-03-05T05:00:00Z");

    @Test
    void the_request_to_pack_a_pick_up_waits_and_ends_with_the_reminder_to_collect() {
        var paid = paid(LocalizedText.of("Seoul"));

        var email = emailOf(paid);

        assertThat(email.schedule().dueAt()).isEqualTo(NOW.plusSeconds(30));
        assertThat(email.schedule().expiresAt()).isAfter(email.schedule().dueAt());
        assertThat(email.cause()).isEqualTo(OrderEmailCauses.pickupCauseOf(paid));
        assertThat(QueuedOrderEmailUpdater.causesOfObsoleteReminders(paid))
                .doesNotContain(email.cause());
    }

    @Test
    void the_request_to_pack_a_parcel_is_due_at_once() {
        assertThat(emailOf(paid(null)).schedule()).isNull();
    }

    private static Email emailOf(OrderEvent.OrderPaid paid) {
        return StaffOrderEmailScheduler.newOrder(
                new EmailId(new UUID(0, 3)), paid, "cellar@winemall.test");
    }

    private static OrderEvent.OrderPaid paid(LocalizedText store) {
        var line =
                new PricedLine(
                        new ProductId(new UUID(0, 4)), LocalizedText.of("Margaux"), 1_000, 1);
        var purchase =
                new Purchase(
                        List.of(line),
                        0,
                        null,
                        store,
                        store,
                        store == null,
                        null,
                        null,
                        null,
                        7,
                        null,
                        null,
                        null,
                        null);
        return new OrderEvent.OrderPaid(ORDER, 5, CUSTOMER, 1, 1_000, NOW, purchase);
    }
}
