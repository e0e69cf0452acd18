package com.winemall.user.account;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.user.Api;
import com.winemall.user.UserServiceTest;
import com.winemall.user.account.ProofOfWorkService.Settings;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.altcha.altcha.Altcha;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.test.util.ReflectionTestUtils;
import tools.jackson.databind.node.ObjectNode;

@UserServiceTest
class ProofOfWorkServiceIT {

    private final Api api;
    private final ProofOfWorkService proofs;
    private final Settings originalSettings;
    private final String email = Api.anAddress();

    ProofOfWorkServiceIT(Api api, ProofOfWorkService proofs, Settings originalSettings) {
        this.api = api;
        this.proofs = proofs;
        this.originalSettings = originalSettings;
    }

    /// A property would need a Spring context of its own, which takes long to start.
    @BeforeEach
    void require_proofs() {
        ReflectionTestUtils.setField(proofs, "settings", new Settings(1_000));
    }

    @AfterEach
    void restore_the_settings() {
        ReflectionTestUtils.setField(proofs, "settings", originalSettings);
    }

    @Test
    void a_solution_counts_for_the_address_that_was_challenged() throws Exception {
        var solution = solve();
        var wrong = solution.deepCopy().put("number", solution.get("number").asInt() + 1);

        assertThat(signUp(email, wrong)).isEqualTo("403 PROOF_REQUIRED");
        assertThat(signUp(email, "no payload")).isEqualTo("403 PROOF_REQUIRED");
        assertThat(signUp(Api.anAddress(), solution)).isEqualTo("403 PROOF_REQUIRED");
        assertThat(signUp(email, solution)).isEqualTo("201");
    }

    @Test
    void a_solution_opens_one_account() throws Exception {
        var solution = solve();
        signUp(email, solution);
        var token = api.login(email, Api.PASSWORD).text("accessToken");
        api.deleteAccount(new Api.Account("", email, token, ""));

        assertThat(signUp(email, solution)).isEqualTo("403 PROOF_REQUIRED");
        assertThat(signUp(email, solution.toPrettyString())).isEqualTo("403 PROOF_REQUIRED");
        assertThat(signUp(email, solve())).isEqualTo("201");
    }

    @Test
    void a_retried_sign_up_gets_its_response_without_a_new_solution() throws Exception {
        var solution = solve();

        assertThat(signUp(email, solution, "Idempotency-Key", email)).isEqualTo("201");
        assertThat(signUp(email, solution, "Idempotency-Key", email)).isEqualTo("201");
    }

    @Test
    void a_guest_needs_an_unspent_solution_too() throws Exception {
        var guest = new HashMap<>(Map.of("email", email, "name", "Guest", "locale", "en"));
        assertThat(api.post("/api/session/guest", guest).outcome()).isEqualTo("403 PROOF_REQUIRED");

        guest.put("proof", Base64.getEncoder().encodeToString(solve().toString().getBytes(UTF_8)));

        assertThat(api.post("/api/session/guest", guest).outcome()).isEqualTo("204");
        assertThat(api.post("/api/session/guest", guest).outcome()).isEqualTo("403 PROOF_REQUIRED");
    }

    private ObjectNode solve() throws Exception {
        var challenge =
                (ObjectNode) api.post("/api/users", Api.signUpOf(email)).json().get("challenge");
        var solution =
                Altcha.solveChallenge(
                        challenge.get("challenge").asString(),
                        challenge.get("salt").asString(),
                        Altcha.Algorithm.SHA256,
                        challenge.get("maxnumber").asLong(),
                        0);
        return challenge.put("number", solution.number);
    }

    private String signUp(String address, Object payload, String... headers) {
        var body = new HashMap<>(Api.signUpOf(address));
        body.put("proof", Base64.getEncoder().encodeToString(payload.toString().getBytes(UTF_8)));
        return api.post("/api/users", body, headers).outcome();
    }
}
