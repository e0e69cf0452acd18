package com.winemall.user.restore;

import static com.winemall.user.Api.bearer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.user.LinkRequest.SecurityChangeMade;
import com.winemall.contracts.user.SecurityChange;
import com.winemall.settings.installation.ServiceKeys;
import com.winemall.test.TestTokens;
import com.winemall.tokens.KeyExchange;
import com.winemall.user.Api;
import com.winemall.user.UserEvents;
import com.winemall.user.UserServiceTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

@UserServiceTest
class DataLossJobIT {

    private final Api api;
    private final JdbcClient jdbc;
    @AutoClose private final UserEvents events;

    DataLossJobIT(Api api, JdbcClient jdbc) {
        this.api = api;
        this.jdbc = jdbc;
        this.events = new UserEvents(jdbc);
    }

    @AfterEach
    void forget_the_loss() {
        jdbc.sql("delete from database_data_loss").update();
    }

    @Test
    void a_data_loss_ends_logins_and_links_and_notifies_the_administrators_once() {
        var user = api.aUser();
        var link = events.tokens(user.id()).getLast();
        createKey("Till of the lost period");

        var loss = loseData();
        loseData();

        assertThat(api.refresh(user.refreshToken()).status()).isEqualTo(401);
        assertThat(api.isRevoked(user.accessToken())).isTrue();
        assertThat(
                        jdbc.sql(
                                        "select count(*) from email_token where token_hash = sha256(?::bytea)")
                                .param(link)
                                .query(Integer.class)
                                .single())
                .isZero();
        assertThat(events.requests(loss))
                .singleElement()
                .isInstanceOfSatisfying(
                        SecurityChangeMade.class,
                        notice -> {
                            assertThat(notice.change()).isEqualTo(SecurityChange.ACCOUNT_DATA_LOST);
                            assertThat(notice.subjects()).contains("Till of the lost period");
                        });
        var login = api.login(user.email(), Api.PASSWORD);
        assertThat(api.refresh(login.text("refreshToken")).status()).isEqualTo(200);
    }

    @Test
    void a_key_is_suspended_until_it_is_adopted_and_a_revoked_one_stays_revoked() {
        var kept = createKey("Till 1");
        var revoked = createKey("Till 2");

        loseData();

        assertThat(works(kept)).isFalse();
        var admin = bearer(api.administratorToken());
        assertThat(api.delete("/api/keys/" + revoked.text("id"), admin).status()).isEqualTo(204);
        assertThat(adopt(revoked, admin).status()).isEqualTo(404);
        var adopted = adopt(kept, admin).json();
        assertThat(adopted.has("expiresAt")).isFalse();
        assertThat(adopted.get("suspended").asBoolean()).isFalse();
        assertThat(works(kept)).isTrue();
        assertThat(works(revoked)).isFalse();
    }

    /// @return the ID of the data loss, once it is handled
    private String loseData() {
        jdbc.sql("select record_data_loss()").query().singleRow();
        var handled =
                "select id::text from handled_data_loss join database_data_loss using (id, noticed_at)";
        return await().until(
                        () -> jdbc.sql(handled).query(String.class).list(), it -> !it.isEmpty())
                .getFirst();
    }

    private Api.Response createKey(String name) {
        var key = Map.of("name", name, "roles", List.of("CELLAR"));
        return api.post("/api/keys", key, bearer(api.administratorToken()));
    }

    private Api.Response adopt(Api.Response key, String[] admin) {
        return api.post("/api/keys/" + key.text("id") + "/adoption", Map.of(), admin);
    }

    private boolean works(Api.Response key) {
        var request = new KeyExchange.Request(key.text("key"));
        return api.post(KeyExchange.PATH, request, ServiceKeys.HEADER, TestTokens.SERVICE_KEY)
                .json()
                .has("accessToken");
    }
}
