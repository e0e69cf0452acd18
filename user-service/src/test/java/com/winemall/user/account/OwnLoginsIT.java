package com.winemall.user.account;

import static com.winemall.user.Api.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.test.TestClock;
import com.winemall.user.Api;
import com.winemall.user.Api.Account;
import com.winemall.user.UserServiceTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

@UserServiceTest
class OwnLoginsIT {

    private static final String LOGINS = "/api/users/me/logins";
    private static final Map<String, String> PROOF = Map.of("password", PASSWORD);

    private final Api api;
    private final TestClock clock;

    OwnLoginsIT(Api api, TestClock clock) {
        this.api = api;
        this.clock = clock;
    }

    @Test
    void a_user_sees_the_logins_and_ends_one_with_its_tokens() {
        var user = api.aUser();
        var phone = api.login(user.email(), PASSWORD, "User-Agent", "Phone");
        var listed = logins(user.bearer()).getFirst();

        var response = end(listed, PROOF, user);

        assertThat(listed.get("userAgent").asString()).isEqualTo("Phone");
        assertThat(response.status()).isEqualTo(204);
        assertThat(api.isRevoked(phone.text("accessToken"))).isTrue();
        assertThat(api.refresh(phone.text("refreshToken")).status()).isEqualTo(401);
        assertThat(api.isRevoked(user.accessToken())).isFalse();
        assertThat(logins(user.bearer()))
                .map(it -> "active " + it.get("active") + ", current " + it.get("current"))
                .containsExactly("active false, current false", "active true, current true");
        assertThat(end(listed, PROOF, user).status()).isEqualTo(204);
    }

    @Test
    void a_login_is_ended_only_by_its_user_and_with_the_password() {
        var user = api.aUser();
        var login = logins(user.bearer()).getFirst();

        assertThat(end(login, PROOF, api.aUser()).outcome()).isEqualTo("404 NOT_FOUND");
        assertThat(end(login, Map.of(), user).outcome()).isEqualTo("400 INVALID_REQUEST");
        assertThat(end(login, Map.of("password", "wrong"), user).outcome())
                .isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.isRevoked(user.accessToken())).isFalse();
    }

    @Test
    void a_login_that_was_not_used_for_a_month_is_not_active() {
        var user = api.aUser();
        var used = api.login(user.email(), PASSWORD);
        clock.advance(Duration.ofDays(29));
        var refreshed = api.refresh(used.text("refreshToken"));
        clock.advance(Duration.ofDays(1));

        var token = api.refresh(refreshed.text("refreshToken")).text("accessToken");

        assertThat(logins(Api.bearer(token)))
                .filteredOn(it -> it.get("active").asBoolean())
                .singleElement()
                .matches(it -> it.get("current").asBoolean());
    }

    private List<JsonNode> logins(String[] caller) {
        return api.get(LOGINS, caller).json().valueStream().toList();
    }

    private Api.Response end(JsonNode login, Map<String, String> body, Account caller) {
        return api.send(
                "DELETE",
                LOGINS + "/" + login.get("id").asString(),
                Api.json(body),
                caller.bearer());
    }
}
