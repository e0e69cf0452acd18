package com.winemall.user.consent;

import static com.winemall.user.Api.anAddress;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.user.MarketingDecision;
import com.winemall.user.Api;
import com.winemall.user.UserEvents;
import com.winemall.user.UserServiceTest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

@UserServiceTest
class MarketingIT {

    private final Api api;
    private final String email = anAddress();
    @AutoClose private final UserEvents events;

    MarketingIT(Api api, JdbcClient jdbc) {
        this.api = api;
        this.events = new UserEvents(jdbc);
    }

    private static final String UNSUBSCRIBE = "/api/marketing/unsubscribe?token=";

    @Test
    void a_consent_at_sign_up_counts_once_the_address_is_confirmed() {
        var signUp = new HashMap<>(Api.signUpOf(email));
        signUp.put("marketing", true);
        var id = api.post("/api/users", signUp).text("id");
        assertThat(events.accountState(id).marketing()).isNull();

        confirm(id);

        assertThat(decision(id))
                .extracting(MarketingDecision::agreed, MarketingDecision::imported)
                .containsExactly(true, false);
    }

    @Test
    void one_click_withdraws_the_consent_without_a_login_and_opening_the_link_does_not() {
        var user = api.aUser(email);
        confirm(user.id());
        assertThat(api.get("/api/users/me", user.bearer()).body())
                .doesNotContain("marketingConsentAt");
        api.put("/api/users/me/marketing", Map.of("agreed", true), user.bearer());
        var token = decision(user.id()).unsubscribeToken();

        assertThat(api.get(UNSUBSCRIBE + token).header("Location"))
                .isEqualTo("/unsubscribe?token=" + token);
        assertThat(decision(user.id()).agreed()).isTrue();

        assertThat(click(token)).isEqualTo("204");
        var parts =
                "--b\r\nContent-Disposition: form-data; name=\"List-Unsubscribe\"\r\n\r\nOne-Click\r\n--b--\r\n";
        assertThat(
                        api.send(
                                        "POST",
                                        UNSUBSCRIBE + token,
                                        BodyPublishers.ofString(parts),
                                        "Content-Type",
                                        "multipart/form-data; boundary=b")
                                .outcome())
                .isEqualTo("204");

        assertThat(decision(user.id()).agreed()).isFalse();
        assertThat(
                        api.get("/api/users/me/record", user.bearer())
                                .json()
                                .findValuesAsString("source"))
                .containsExactly("LINK", "ACCOUNT");
        assertThat(click("unknown")).isEqualTo("400 INVALID_LINK");
    }

    @Test
    void a_minor_loses_the_consent_and_can_agree_again_only_as_an_adult() {
        var user = api.aUser(email);
        confirm(user.id());
        var consentPath = "/api/users/me/marketing";
        var check = "/api/users/me/identification";
        api.put(consentPath, Map.of("agreed", true), user.bearer());

        api.post(check, Map.of("token", "tok_minor"), user.bearer());
        api.put(consentPath, Map.of("agreed", false), user.bearer());
        api.importCustomers("", "Email,OPTIN_TIME\n" + email + ",2024-03-01");

        assertThat(api.put(consentPath, Map.of("agreed", true), user.bearer()).outcome())
                .isEqualTo("403 UNDER_AGE");
        assertThat(events.accountState(user.id()).marketing()).isNull();
        assertThat(events.accountState(user.id()).minor()).isTrue();

        api.post(check, Map.of("token", "tok_adult"), user.bearer());
        assertThat(events.accountState(user.id()).minor()).isNull();
        api.put(consentPath, Map.of("agreed", true), user.bearer());

        assertThat(decision(user.id()).agreed()).isTrue();
    }

    /// As an email client sends it (RFC 8058).
    private String click(String token) {
        return api.send(
                        "POST",
                        UNSUBSCRIBE + token,
                        BodyPublishers.ofString("List-Unsubscribe=One-Click"),
                        "Content-Type",
                        "application/x-www-form-urlencoded")
                .outcome();
    }

    private void confirm(String id) {
        var login = api.login(email, Api.PASSWORD).text("accessToken");
        api.confirm(events.tokens(id).getLast(), Api.bearer(login));
    }

    private MarketingDecision decision(String id) {
        return Objects.requireNonNull(events.accountState(id).marketing());
    }
}
