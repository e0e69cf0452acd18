package com.winemall.user.deletion;

import static com.winemall.user.Api.PASSWORD;
import static com.winemall.user.Api.bearer;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.user.Contact;
import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import com.winemall.test.TestClock;
import com.winemall.user.Api;
import com.winemall.user.Api.Account;
import com.winemall.user.Api.Response;
import com.winemall.user.FakeOrderService;
import com.winemall.user.UserEvents;
import com.winemall.user.UserServiceTest;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.simple.JdbcClient;

@UserServiceTest
@ExtendWith(OutputCaptureExtension.class)
class CustomerErasureIT {

    private final Api api;
    private final JdbcClient jdbc;
    private final TestClock clock;
    private final FakeOrderService orders;
    @AutoClose private final UserEvents events;
    private final Account customer;
    private final String[] admin;

    CustomerErasureIT(Api api, JdbcClient jdbc, TestClock clock, FakeOrderService orders) {
        this.api = api;
        this.jdbc = jdbc;
        this.clock = clock;
        this.orders = orders;
        events = new UserEvents(jdbc);
        customer = api.aUser();
        admin = bearer(api.administratorToken());
        orders.setRunningSales(customer.id(), "[]");
    }

    @Test
    void an_erasure_deletes_the_account_is_logged_and_requests_a_confirmation(CapturedOutput log) {
        var adminId = api.get("/api/users/me", admin).text("id");

        assertThat(erase(customer, admin).status()).isEqualTo(204);

        assertThat(exists(customer)).isFalse();
        assertThat(api.isRevoked(customer.accessToken())).isTrue();
        var deletion = (CustomerDeleted) events.about(customer.id()).getLast();
        assertThat(deletion.sendConfirmation()).isTrue();
        assertThat(deletion.contact()).isEqualTo(new Contact(customer.email(), "Anna", "ko"));
        assertThat(log.getOut().lines().filter(it -> it.contains("account deleted")))
                .singleElement()
                .asString()
                .contains(customer.id(), adminId);
        assertThat(erase(customer, admin).outcome()).isEqualTo("404 NOT_FOUND");
    }

    @Test
    void a_customer_who_deletes_their_own_account_gets_a_confirmation() {
        api.deleteAccount(customer);

        var deletion = (CustomerDeleted) events.about(customer.id()).getLast();
        assertThat(deletion.sendConfirmation()).isTrue();
    }

    @Test
    void only_an_administrator_with_a_recent_login_can_erase() {
        var clerk = bearer(api.login(aClerk().email(), PASSWORD).text("accessToken"));
        assertThat(erase(customer, clerk).status()).isEqualTo(403);
        assertThat(erase(customer, customer.bearer()).status()).isEqualTo(403);

        clock.advance(Duration.ofSeconds(301));

        assertThat(erase(customer, admin).outcome())
                .isEqualTo("401 INSUFFICIENT_USER_AUTHENTICATION");
        assertThat(exists(customer)).isTrue();
    }

    @Test
    void a_staff_account_cannot_be_erased() {
        var clerk = aClerk();
        orders.setRunningSales(clerk.id(), "[]");

        assertThat(erase(clerk, admin).outcome()).isEqualTo("409 ACCOUNT_OF_STAFF");
        assertThat(exists(clerk)).isTrue();
    }

    @Test
    void a_customer_in_a_running_sale_cannot_be_erased() {
        var sale = UUID.randomUUID().toString();
        orders.setRunningSales(customer.id(), "[\"" + sale + "\"]");

        var rejection = erase(customer, admin);

        assertThat(rejection.outcome()).isEqualTo("409 CUSTOMER_IN_SALE");
        assertThat(rejection.text("detail")).contains(sale);
        assertThat(exists(customer)).isTrue();
    }

    @Test
    void nothing_is_erased_if_the_lookup_of_sales_fails() {
        var unknownToOrders = api.aUser();

        assertThat(erase(unknownToOrders, admin).outcome()).isEqualTo("503 SERVICE_UNAVAILABLE");
        assertThat(exists(unknownToOrders)).isTrue();
    }

    private Account aClerk() {
        var clerk = api.confirmed(api.aUser());
        jdbc.sql("update user_account set role = 'SUPPORT' where id = ?::uuid")
                .param(clerk.id())
                .update();
        return clerk;
    }

    private Response erase(Account account, String[] caller) {
        return api.post("/api/users/" + account.id() + "/erasure", Map.of(), caller);
    }

    private boolean exists(Account account) {
        return api.get("/api/users/" + account.id(), admin).status() == 200;
    }
}
