package com.winemall.notification.deadletters;

import static com.winemall.notification.ExternalServices.SERVICES;
import static com.winemall.notification.ExternalServices.SES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.notification.NotificationTest;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

@NotificationTest
class DeadLetterDigestJobIT {

    private final DeadLetterDigestJob digest;
    private final JdbcClient jdbc;

    DeadLetterDigestJobIT(DeadLetterDigestJob digest, JdbcClient jdbc) {
        this.digest = digest;
        this.jdbc = jdbc;
    }

    @Test
    void operations_get_an_email_each_hour_while_dead_letters_are_waiting() {
        digest.sendIfDue();
        assertThat(digests()).isZero();

        SERVICES.deadLetterTopics = List.of("order.outcomes", "product.replies");
        IntStream.range(0, 8).parallel().forEach(_ -> digest.sendIfDue());
        await().until(() -> SES.emailsTo("ops@example.com").size() == 1);
        var email = SES.emailsTo("ops@example.com").getFirst();
        assertThat(email.subject()).isEqualTo("[Test Cellar] 처리하지 못한 메시지 6건이 있습니다.");
        assertThat(email.text())
                .contains("\norder-service: order.outcomes (orders) 3건, 최초 2026년 11월 20일 (금)")
                .contains("\norder-service: product.replies (orders) 3건")
                .contains("\ncoupon-service: 확인하지 못했습니다.\n")
                .doesNotContain("user-service");
        digest.sendIfDue();
        assertThat(digests()).isEqualTo(1);

        TestClock.RUNNING.advance(Duration.ofHours(1));
        assertThat(digests()).isEqualTo(2);

        SERVICES.deadLetterTopics = List.of();
        TestClock.RUNNING.advance(Duration.ofHours(1));
        assertThat(digests()).isEqualTo(2);
    }

    private long digests() {
        return jdbc.sql("select count(*) from email where kind = 'DEAD_LETTERS'")
                .query(Long.class)
                .single();
    }
}
