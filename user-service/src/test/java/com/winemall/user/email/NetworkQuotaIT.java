package com.winemall.user.email;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.test.TestClock;
import com.winemall.user.Api;
import com.winemall.user.UserServiceTest;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The forms with which a visitor can have strangers emailed.
@UserServiceTest
class NetworkQuotaIT {

    private static final String SUBSCRIPTIONS = "/api/auth/subscriptions";
    private static final String LOGIN_LINKS = "/api/auth/login-links";

    private final Api api;
    private final JdbcClient jdbc;

    NetworkQuotaIT(Api api, JdbcClient jdbc) {
        this.api = api;
        this.jdbc = jdbc;
    }

    @Test
    void a_network_subscribes_twenty_addresses_a_day(@Autowired TestClock clock) {
        for (int i = 0; i < 20; i++) {
            assertThat(request(SUBSCRIPTIONS, Api.anAddress(), "198.51.100.20").status())
                    .isEqualTo(202);
        }
        var email = Api.anAddress();

        assertThat(request(SUBSCRIPTIONS, email, "198.51.100.20").outcome())
                .isEqualTo("429 SUBSCRIPTION_LIMIT_REACHED");
        assertThat(linksTo(email)).isZero();

        request(SUBSCRIPTIONS, email, "198.51.100.21");
        assertThat(linksTo(email)).isOne();
        clock.advance(Duration.ofDays(1));
        assertThat(request(SUBSCRIPTIONS, email, "198.51.100.20").status()).isEqualTo(202);
    }

    @Test
    void after_a_hundred_login_links_a_network_reaches_only_accounts() {
        var member = api.confirmed(api.aUser()).email();
        long linksBefore = linksTo(member);
        for (int i = 0; i < 99; i++) {
            request(LOGIN_LINKS, Api.anAddress(), "198.51.100.100");
        }
        var last = Api.anAddress();
        var stranger = Api.anAddress();

        assertThat(
                        Stream.of(last, stranger, member)
                                .map(it -> request(LOGIN_LINKS, it, "198.51.100.100").status()))
                .containsOnly(202);

        assertThat(Stream.of(last, stranger, member).map(this::linksTo))
                .containsExactly(1L, 0L, linksBefore + 1);
    }

    private Api.Response request(String path, String email, String network) {
        return api.post(path, Map.of("email", email), "X-Forwarded-For", network);
    }

    private long linksTo(String email) {
        return jdbc.sql("select count(*) from email_token where email = ?")
                .param(email)
                .query(Long.class)
                .single();
    }
}
