package com.winemall.user.guest;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.test.TestClock;
import com.winemall.user.Api;
import com.winemall.user.FakeOrderService;
import com.winemall.user.UserServiceTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

@UserServiceTest
class GuestCleanupJobIT {

    private final Api api;
    private final GuestCleanupJob job;
    private final FakeOrderService orders;
    private final TestClock clock;
    private final JdbcClient jdbc;

    GuestCleanupJobIT(
            Api api,
            GuestCleanupJob job,
            FakeOrderService orders,
            TestClock clock,
            JdbcClient jdbc) {
        this.api = api;
        this.job = job;
        this.orders = orders;
        this.clock = clock;
        this.jdbc = jdbc;
    }

    @Test
    void a_guest_is_deleted_after_30_days_without_an_order() {
        var account = api.aUser().email();
        var visitor = aGuest();
        var buyer = aGuest();
        var all = List.of(account, visitor, buyer);
        var buyerId =
                jdbc.sql("select id from user_account where email = ?")
                        .param(buyer)
                        .query(String.class)
                        .single();
        orders.setCustomersWithOrders("[\"" + buyerId + "\"]");

        assertThat(remainingAfter(Duration.ofDays(29), all)).isEqualTo(all);
        assertThat(remainingAfter(Duration.ofDays(1), all)).containsExactly(account, buyer);
        orders.setCustomersWithOrders("[]");
        assertThat(remainingAfter(GuestCleanupJob.RETENTION, all)).containsExactly(account);
    }

    private String aGuest() {
        var email = Api.anAddress();
        api.post("/api/session/guest", Map.of("email", email, "name", "Guest", "locale", "en"));
        return email;
    }

    private List<String> remainingAfter(Duration time, List<String> emails) {
        clock.advance(time);
        job.deleteGuestsWithoutOrders();
        var stored = jdbc.sql("select email from user_account").query(String.class).set();
        return emails.stream().filter(stored::contains).toList();
    }
}
