package com.winemall.user.directory;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.user.Api;
import com.winemall.user.UserServiceTest;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.simple.JdbcClient;

@UserServiceTest
class UserSearchIT {

    private final Api api;
    private final JdbcClient jdbc;
    private final String email = Api.anAddress();

    UserSearchIT(Api api, JdbcClient jdbc) {
        this.api = api;
        this.jdbc = jdbc;
    }

    @ParameterizedTest
    @CsvSource({
        "Jörg Strauß-Müller, Mueller, true",
        "Jörg Strauß-Müller, Muller, true",
        "Jörg Strauß-Müller, Strauss, true",
        "Jörg Strauß-Müller, müller joerg, true",
        "Joerg Mueller, Müller, true",
        "Zoé d’Arc, zoe d'arc, true",
        "Jörg Strauß-Müller, Miller, false",
        "이순신, 순신, true",
        "이순신, 이수, false"
    })
    void a_name_is_found_as_staff_type_it(String name, String words, boolean isFound) {
        api.patch("/api/users/me", Map.of("name", name), api.aUser(email).bearer());

        assertThat(found(words).contains(email)).isEqualTo(isFound);
    }

    @Test
    void an_imported_company_is_found_also_if_it_was_stored_without_a_search_text() {
        api.importCustomers(
                "",
                "Email,Name,Company,Street\n" + email + ",Anna Roth,Weinstube Döring GmbH,Weg 1");
        assertThat(found("doering gmbh")).contains(email);

        jdbc.sql("update user_account set search_text = null where email = ?")
                .param(email)
                .update();

        await().until(() -> found("roth doring " + email).contains(email));
    }

    @Test
    void punctuation_alone_finds_nobody() {
        api.aUser(email);

        assertThat(found("-.")).isEmpty();
    }

    private List<String> found(String words) {
        var path = "/api/users/search?q=" + URLEncoder.encode(words, UTF_8);
        var response = api.get(path, Api.bearer(api.administratorToken()));
        assertThat(response.status()).isEqualTo(200);
        return response.json().findValuesAsString("email");
    }
}
