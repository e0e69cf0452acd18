package com.winemall.notification;

import static com.winemall.notification.ExternalServices.USERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.order.SaleNotice.BallotEntryExcluded;
import com.winemall.contracts.topic.Topics;
import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import com.winemall.test.TestClock;
import com.winemall.test.TestTopic;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

@NotificationTest
class ExclusionReasonIT {

    private final CustomerId customer = new CustomerId(UUID.randomUUID());
    private final JdbcClient jdbc;

    ExclusionReasonIT(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Test
    void the_reason_is_erased_with_the_account_and_a_later_one_is_not_stored() {
        exclude();
        await().untilAsserted(() -> assertThat(storedReasons()).containsExactly("Same card"));

        USERS.send(new CustomerDeleted(customer, 2, TestClock.now()));
        await().untilAsserted(() -> assertThat(storedReasons()).containsExactly(""));
        exclude();

        await().untilAsserted(() -> assertThat(storedReasons()).containsExactly("", ""));
    }

    private void exclude() {
        var now = TestClock.now();
        var ballot = new SaleId(UUID.randomUUID());
        try (var notices = TestTopic.open(Topics.ORDER_NOTICES)) {
            notices.send(
                    new BallotEntryExcluded(ballot, customer, 1, "Spring", "Same card", now, now));
        }
    }

    private List<String> storedReasons() {
        return jdbc.sql("select content ->> 'reason' from email where customer_id = ?")
                .param(customer.value())
                .query(String.class)
                .list();
    }
}
