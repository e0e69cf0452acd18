package com.winemall.user.member;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.winemall.starter.web.ProblemException;
import com.winemall.user.secret.TestSecret;
import java.util.Base64;
import org.altcha.altcha.Altcha;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class ProofsOfWorkTest {

    private static final EmailAddress ANNA = new EmailAddress("anna@example.test");

    private final ProofsOfWork proofs =
            new ProofsOfWork(new ProofsOfWork.Settings(1_000), TestSecret.get());

    @Test
    void a_solution_counts_for_the_address_that_was_challenged() throws Exception {
        var challenge =
                (Altcha.Challenge)
                        catchThrowableOfType(
                                        ProblemException.class, () -> proofs.require(ANNA, null))
                                .members()
                                .get("challenge");
        int number =
                Altcha.solveChallenge(
                                challenge.challenge,
                                challenge.salt,
                                Altcha.Algorithm.SHA256,
                                challenge.maxnumber,
                                0)
                        .number;

        assertThatNoException().isThrownBy(() -> proofs.require(ANNA, payload(challenge, number)));
        assertRefused(ANNA, payload(challenge, number + 1));
        assertRefused(new EmailAddress("ben@example.test"), payload(challenge, number));
        assertRefused(ANNA, "no payload");
    }

    @Test
    void no_proof_is_needed_unless_the_shop_asks_for_one() {
        var unasked = new ProofsOfWork(new ProofsOfWork.Settings(0), TestSecret.get());

        assertThatNoException().isThrownBy(() -> unasked.require(ANNA, null));
    }

    private void assertRefused(EmailAddress email, String proof) {
        assertThatThrownBy(() -> proofs.require(email, proof))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        refusal ->
                                assertThat(refusal.problem().code()).isEqualTo("PROOF_REQUIRED"));
    }

    private static String payload(Altcha.Challenge challenge, int number) {
        var solved = JsonMapper.shared().<ObjectNode>valueToTree(challenge).put("number", number);
        return Base64.getEncoder().encodeToString(solved.toString().getBytes(UTF_8));
    }
}
