package com.winemall.user.imports;

import static com.winemall.user.Api.PASSWORD;
import static com.winemall.user.Api.anAddress;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.user.LinkRequest;
import com.winemall.contracts.user.MarketingDecision;
import com.winemall.user.Api;
import com.winemall.user.UserEvents;
import com.winemall.user.UserServiceTest;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

@UserServiceTest
class CustomerImportIT {

    private final Api api;
    private final String[] admin;
    private final String email = anAddress();
    @AutoClose private final UserEvents events;

    CustomerImportIT(Api api, JdbcClient jdbc) {
        this.api = api;
        this.admin = Api.bearer(api.administratorToken());
        this.events = new UserEvents(jdbc);
    }

    private static final String STATED =
            "&consentsGivenWhere=Checkout&consentsGivenUntil=2025-06-30";
    private static final String CLAIMS = "/api/auth/account-claims";

    private final String group = "club-" + UUID.randomUUID();

    @Test
    void an_import_creates_an_unclaimed_account_sends_nothing_and_can_be_retried() {
        assertThat(importMina("&dryRun=true").text("added")).isEqualTo("1");
        assertThat(api.profileOf(email).isMissingNode()).isTrue();
        assertThat(api.get("/api/customer-groups", admin).body()).doesNotContain(group);

        var first = importMina("");
        var again = importMina("");

        assertThat(first.body()).contains("\"added\":1", "\"consents\":1", "OLD_CONSENT");
        assertThat(again.body()).contains("\"added\":0", "\"updated\":0", "\"unchanged\":1");
        assertThat(events.about(id())).hasSize(1);
        assertThat(events.requests(id())).isEmpty();
        var accountState = events.accountState(id());
        assertThat(accountState.unclaimed()).isTrue();
        assertThat(accountState.groups()).hasSize(1);
        assertThat(accountState.marketing())
                .extracting(
                        MarketingDecision::agreed,
                        MarketingDecision::imported,
                        MarketingDecision::at)
                .containsExactly(true, true, Instant.parse("2024-03-01T00:00:00Z"));
    }

    @Test
    void only_the_link_claims_the_account_which_keeps_its_id_and_its_groups() {
        importMina("");
        assertThat(api.login(email, PASSWORD).status()).isEqualTo(401);

        api.post(CLAIMS, Map.of("customerId", id()));
        var token = events.tokens(id()).getLast();
        var preview = api.post(CLAIMS + "/previews", Map.of("token", token));
        var claim =
                Map.of("token", token, "password", PASSWORD, "name", "Mina Kim", "marketing", true);

        assertThat(preview.body()).contains("\"name\":\"Mina\"", "\"marketing\":true");
        assertThat(api.put(CLAIMS, claim).outcome()).isEqualTo("204");
        assertThat(api.put(CLAIMS, claim).outcome()).isEqualTo("400 INVALID_LINK");
        var accessToken = api.login(email, PASSWORD).text("accessToken");
        var me = api.get("/api/users/me", Api.bearer(accessToken));
        assertThat(me.body())
                .contains(
                        id(),
                        "Mina Kim",
                        "\"emailConfirmed\":true",
                        "\"adult\":false",
                        "\"localeIsDefault\":true",
                        "2024-03-01T00:00:00Z")
                .doesNotContain("unclaimed");
        assertThat(
                        new String(
                                Base64.getUrlDecoder().decode(accessToken.split("\\.", -1)[1]),
                                StandardCharsets.UTF_8))
                .contains("\"groups\":" + me.json().required("groups"));
        assertThat(events.accountState(id()).unclaimed()).isFalse();
        assertThat(api.get("/api/users/me/record", Api.bearer(accessToken)).body())
                .contains(group, "Likes Barolo", "IMPORT");
        assertThat(api.delete("/api/users/" + id(), admin).outcome())
                .isEqualTo("409 ACCOUNT_CLAIMED");
    }

    @Test
    void a_file_sets_the_address_until_the_account_is_claimed_and_its_owner_can_remove_it() {
        var file = "Email,Street,Zip,City,Country\n" + email + ",Am Markt %d,55116,Mainz,DE";
        api.importCustomers("", file.formatted(1));
        assertThat(api.importCustomers("", file.formatted(1)).text("unchanged")).isEqualTo("1");
        assertThat(api.importCustomers("", file.formatted(2)).text("updated")).isEqualTo("1");
        api.post(CLAIMS, Map.of("customerId", id()));
        var token = events.tokens(id()).getLast();
        api.put(CLAIMS, Map.of("token", token, "password", PASSWORD, "name", "Mina"));
        var customer = Api.bearer(api.login(email, PASSWORD).text("accessToken"));
        assertThat(api.get("/api/users/me", customer).body()).contains("Am Markt 2", "55116");

        assertThat(api.delete("/api/users/me/imported-address", customer).status()).isEqualTo(204);
        api.importCustomers("", file.formatted(3));

        assertThat(api.get("/api/users/me", customer).body()).doesNotContain("importedAddress");
    }

    @Test
    void a_forgotten_password_of_an_unclaimed_account_gets_the_link_to_claim_it() {
        importMina("");

        api.post("/api/auth/password-resets", Map.of("email", email));

        assertThat(events.requests(id()))
                .singleElement()
                .isInstanceOf(LinkRequest.AccountClaimRequested.class);
    }

    @Test
    void a_file_brings_back_neither_a_withdrawn_consent_nor_a_deleted_account() {
        importMina("");
        api.delete("/api/users/" + id() + "/marketing-consent", admin);

        assertThat(importMina("").body()).contains("DECIDED_SINCE", "\"consents\":0");

        assertThat(api.delete("/api/users/" + id(), admin).outcome()).isEqualTo("204");
        assertThat(importMina("").body()).contains("\"FORMER_ADDRESS\"", "\"added\":0");
    }

    @Test
    void a_skipped_row_opens_no_account_but_its_opt_out_counts() {
        var file = "Email,Newsletter,Member\n%s,unsubscribed,left".formatted(email);

        assertThat(api.importCustomers("skipRows=3:left", file).body())
                .contains("\"SKIPPED\"", "\"added\":0");
        assertThat(api.importCustomers("", "Email,Active\n%s,0".formatted(email)).body())
                .contains("\"INACTIVE\"", "\"added\":0");
        importConsent("", "yes");
        api.importCustomers("skipRows=3:left", file);

        assertThat(consents()).isFalse();
    }

    @Test
    void a_dated_cross_in_a_later_file_ends_the_consent_of_a_circle() {
        importConsent("", "O");
        assertThat(consents()).isTrue();

        assertThat(importConsent("", "X")).contains("\"CONSENT_ENDED\"").doesNotContain("UNKNOWN");
        assertThat(consents()).isFalse();
    }

    @Test
    void an_answer_that_is_not_understood_ends_a_consent_as_the_dry_run_has_said() {
        importConsent("", "yes");

        assertThat(importConsent("dryRun=true", "paused"))
                .contains("CONSENT_ENDED_BY_UNKNOWN_ANSWER");
        assertThat(consents()).isTrue();

        assertThat(importConsent("", "paused")).contains("CONSENT_ENDED_BY_UNKNOWN_ANSWER");
        assertThat(consents()).isFalse();
    }

    @Test
    void an_answer_that_is_not_understood_can_be_corrected_if_it_has_ended_no_consent() {
        assertThat(importConsent("", "yse"))
                .contains("UNKNOWN_ANSWER")
                .doesNotContain("CONSENT_ENDED");
        assertThat(events.accountState(id()).marketing()).isNull();

        importConsent("", "yes");

        assertThat(consents()).isTrue();
    }

    @Test
    void an_opt_out_counts_although_there_was_no_consent_to_withdraw() {
        api.importCustomers("", "Email\n" + email);
        api.delete("/api/users/" + id() + "/marketing-consent", admin);

        assertThat(importMina("").body()).contains("DECIDED_SINCE", "\"consents\":0");
    }

    @Test
    void an_existing_account_keeps_its_name_and_is_completed_once_its_address_is_confirmed() {
        var user = api.aUser(email);
        assertThat(importMina("").body()).contains("NOT_CONFIRMED", "\"updated\":0");
        api.confirm(events.tokens(user.id()).getLast(), user.bearer());

        assertThat(importMina("").text("updated")).isEqualTo("1");

        assertThat(api.profileOf(email).path("name").asString()).isEqualTo("Anna");
        assertThat(events.accountState(user.id()).groups()).hasSize(1);
        assertThat(api.importCustomers("", "Email\n" + email.replace("@", "+wine@")).body())
                .contains("SAME_MAILBOX");
    }

    @Test
    void a_group_is_listed_filtered_changed_and_deleted() {
        importMina("");
        var groupId = api.profileOf(email).at("/groups/0").asString();
        var path = "/api/customer-groups/" + groupId;
        var other = api.aUser();

        api.post(path + "/members", Map.of("add", List.of(other.id())), admin);
        api.put("/api/users/" + other.id() + "/note", Map.of("note", "Calls on Fridays"), admin);

        assertThat(api.get("/api/customer-groups", admin).body())
                .contains("\"name\":\"" + group + "\",\"members\":2,\"consenting\":1");
        assertThat(api.get(path + "/members", admin).json().findValuesAsString("name"))
                .containsExactly("Anna", "Mina");
        var ids = "/api/users/directory/ids?group=" + groupId;
        assertThat(api.get(ids + "&limit=1", admin).body())
                .isEqualTo("{\"ids\":[\"%s\"],\"total\":2}".formatted(other.id()));
        assertThat(api.get(ids + "&limit=5&last=1", admin).body())
                .isEqualTo("{\"ids\":[\"%s\"],\"total\":2}".formatted(id()));
        assertThat(api.get(ids + "&only=UNCLAIMED&byName=true", admin).body())
                .contains(id())
                .doesNotContain(other.id());
        assertThat(api.get(ids + "&only=NOT_CONSENTING", admin).body())
                .contains(other.id())
                .doesNotContain(id());
        assertThat(api.get("/api/users/directory/ids", admin).body()).contains(id(), other.id());
        assertThat(
                        api.post(
                                        "/api/users/directory/entries",
                                        Map.of("ids", List.of(other.id())),
                                        admin)
                                .body())
                .contains("Calls on Fridays", groupId);
        assertThat(
                        api.post(
                                        "/api/customer-groups",
                                        Map.of("name", group.replace("club", "CLUB")),
                                        admin)
                                .outcome())
                .isEqualTo("409 GROUP_NAME_TAKEN");

        assertThat(api.delete(path, admin).outcome()).isEqualTo("204");

        assertThat(events.accountState(other.id()).groups()).isEmpty();
        assertThat(events.accountState(id()).groups()).isEmpty();
        assertThat(api.get(path + "/members", admin).outcome()).isEqualTo("404 NOT_FOUND");
    }

    @Test
    @Tag("nightly")
    void ten_thousand_customers_are_imported_and_their_group_is_deleted() {
        var file =
                IntStream.range(0, 10_000)
                        .mapToObj(i -> "%d.%s,Customer %d,2025-06-01\n".formatted(i, email, i))
                        .collect(Collectors.joining("", "Email,Name,Consent date\n", ""));

        var imported = api.importCustomers("group=" + group, file);

        assertThat(imported.body()).contains("\"added\":10000", "\"consents\":10000");
        var groupId = api.profileOf("0." + email).at("/groups/0").asString();
        assertThat(api.delete("/api/customer-groups/" + groupId, admin).outcome()).isEqualTo("204");
        assertThat(api.profileOf("9999." + email).has("groups")).isFalse();
    }

    @Test
    void a_stranger_uses_up_neither_the_links_of_staff_nor_those_of_the_next_day(
            @Autowired JdbcClient jdbc) {
        importMina("");
        for (int i = 0; i < 12; i++) {
            api.post(CLAIMS, Map.of("email", email));
        }
        assertThat(events.tokens(id())).hasSize(5);

        var byStaff = api.post("/api/users/" + id() + "/claim-links", Map.of(), admin);
        jdbc.sql(
                        "update email_token set expires_at = expires_at - interval '1 day' where email = ?")
                .param(email)
                .update();
        api.post(CLAIMS, Map.of("email", email));

        assertThat(byStaff.status()).isEqualTo(202);
        assertThat(events.tokens(id()))
                .hasSize(7)
                .allMatch(
                        it -> api.post(CLAIMS + "/previews", Map.of("token", it)).status() == 200);
    }

    @Test
    void an_opt_out_in_a_file_ends_a_consent_from_the_shop_unless_that_is_later() {
        var user = api.aUser(email);
        api.confirm(events.tokens(id()).getLast(), user.bearer());
        var agreedAt =
                api.put("/api/users/me/marketing", Map.of("agreed", true), user.bearer())
                        .text("marketingConsentAt");
        var file = "Email,UNSUB_TIME\n" + email + ",";

        assertThat(api.importCustomers("", file + "2024-03-01").body()).contains("AGREED_SINCE");
        assertThat(consents()).isTrue();

        assertThat(api.importCustomers("", file + Instant.parse(agreedAt).plusMillis(1)).body())
                .contains("CONSENT_ENDED");
        assertThat(consents()).isFalse();
    }

    @Test
    void a_no_without_a_date_ends_no_consent_from_the_shop() {
        var user = api.aUser(email);
        api.confirm(events.tokens(id()).getLast(), user.bearer());
        api.put("/api/users/me/marketing", Map.of("agreed", true), user.bearer());

        var report = api.importCustomers("", "Email,Accepts Email Marketing\n" + email + ",no");

        assertThat(report.body()).contains("NO_WITHOUT_DATE", "\"unchanged\":1");
        assertThat(consents()).isTrue();
    }

    @Test
    void a_no_without_a_date_gives_no_consent_and_prevents_no_later_one() {
        var file = "Email,Accepts Email Marketing\n" + email + ",no";
        api.importCustomers("group=" + group + STATED, file);
        assertThat(events.accountState(id()).marketing()).isNull();

        importConsent("", "yes");
        api.importCustomers("", file);

        assertThat(consents()).isTrue();
    }

    @Test
    void an_opt_out_counts_although_its_row_is_left_out() {
        var user = api.aUser(email);
        api.put("/api/users/me/marketing", Map.of("agreed", true), user.bearer());
        var file = "Email,Status\n" + email + ",unsubscribed";

        assertThat(api.importCustomers("", file).body()).contains("NOT_CONFIRMED", "\"updated\":1");
        api.confirm(events.tokens(id()).getLast(), user.bearer());
        assertThat(consents()).isFalse();

        api.put("/api/users/me/marketing", Map.of("agreed", true), user.bearer());
        assertThat(api.importCustomers("", file.replace("@", "+wine@")).body())
                .contains("SAME_MAILBOX");
        assertThat(consents()).isFalse();
    }

    @Test
    void a_recorded_statement_lets_285_subscribers_from_shopify_be_emailed_and_undoes_no_opt_out() {
        var file =
                IntStream.range(0, 300)
                        .mapToObj(i ->
                                "%s%s,%s\n"
                                        .formatted(
                                                i == 0 ? "" : i,
                                                email,
                                                i < 285 ? "yes" : "unsubscribed"))
                        .collect(Collectors.joining("", "Email,Accepts Email Marketing\n", ""));
        assertThat(api.importCustomers("", file).text("consents")).isEqualTo("0");

        var stated =
                api.importCustomers(
                        "group=" + group + STATED, file.replace(",unsubscribed", ",yes"));

        assertThat(stated.body()).contains("\"consents\":285", "DECIDED_SINCE");
        assertThat(consents()).isTrue();
        assertThat(api.get("/api/users/" + id() + "/record", admin).body())
                .contains("\"givenWhere\":\"Checkout\",\"givenUntil\":\"2025-06-30\",\"by\":");
        assertThat(inviteGroup(""))
                .isEqualTo("{\"invited\":285,\"invitedBefore\":0,\"optedOut\":15}");
        assertThat(inviteGroup("?includeOptedOut=true"))
                .isEqualTo("{\"invited\":15,\"invitedBefore\":285,\"optedOut\":0}");
    }

    @Test
    void a_statement_needs_a_place_and_a_day_that_is_not_in_the_future() {
        var queries =
                List.of(
                        "&consentsGivenWhere=Checkout",
                        "&consentsGivenUntil=2025-06-30",
                        STATED.replace("2025", "2999"));

        assertThat(queries).map(it -> importMina(it).outcome()).containsOnly("400 INVALID_REQUEST");
    }

    @Test
    void a_group_is_invited_once_and_without_its_blocked_or_claimed_accounts() {
        importMina("");
        var block = "/api/users/" + id() + "/block";
        api.put(block, Map.of("reason", "Resells wine"), admin);
        assertThat(inviteGroup("")).contains("\"invited\":0");
        api.delete(block, admin);

        inviteGroup("");
        inviteGroup("");

        assertThat(events.requests(id()))
                .singleElement()
                .hasFieldOrPropertyWithValue("toGroup", true);
        var claim =
                Map.of(
                        "token",
                        events.tokens(id()).getLast(),
                        "password",
                        PASSWORD,
                        "name",
                        "Mina");
        assertThat(api.put(CLAIMS, claim).outcome()).isEqualTo("204");
        assertThat(inviteGroup("")).contains("\"invited\":0");
    }

    private String inviteGroup(String query) {
        var groupId = api.profileOf(email).at("/groups/0").asString();
        return api.post("/api/customer-groups/" + groupId + "/claim-links" + query, Map.of(), admin)
                .body();
    }

    /// Returns the report.
    private String importConsent(String query, String answer) {
        var file = "Email,Newsletter,OPTIN_TIME\n%s,%s,2024-03-01".formatted(email, answer);
        return api.importCustomers(query, file).body();
    }

    private boolean consents() {
        return Objects.requireNonNull(events.accountState(id()).marketing()).agreed();
    }

    private Api.Response importMina(String query) {
        return api.importCustomers(
                "group=" + group + query,
                "Email,Name,Note,OPTIN_TIME\n%s,Mina,Likes Barolo,2024-03-01T00:00:00Z\n"
                        .formatted(email));
    }

    private String id() {
        return api.profileOf(email).required("id").asString();
    }
}
