package com.winemall.user.login;

import com.winemall.starter.Outage;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.security.AccessRules;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemWriter;
import com.winemall.user.login.RenewLoginsHandler.Outcome;
import com.winemall.user.session.SessionRepository.Use;
import jakarta.annotation.security.RolesAllowed;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

/// Takes the renewals of browsers that the gateway has collected into a batch. This path cannot be
/// reached from outside.
@RestController
class RenewalBatchController {

    private static final Logger log = LoggerFactory.getLogger(RenewalBatchController.class);

    private final RenewLoginsHandler handler;
    private final SessionCookieService cookies;
    private final JsonMapper json;

    RenewalBatchController(
            RenewLoginsHandler handler, SessionCookieService cookies, JsonMapper json) {
        this.handler = handler;
        this.cookies = cookies;
        this.json = json;
    }

    /// Returns one reply for each renewal.
    @RolesAllowed(AccessRules.SERVICE)
    @PostMapping("/batches/renewals")
    List<RenewalReply> renew(@RequestBody List<BatchedRenewal> batch) {
        try {
            var outcomes = handler.renew(batch.stream().map(BatchedRenewal::use).toList());
            return IntStream.range(0, batch.size())
                    .mapToObj(i -> reply(outcomes.get(i), batch.get(i).https()))
                    .toList();
        } catch (RuntimeException e) {
            if (Outage.isCauseOf(e)) {
                throw e;
            }
            if (batch.size() > 1) {
                // A renewal that was committed before the exception now counts as a repeat.
                log.warn("batch of renewals failed; renewing each login alone", e);
                return batch.stream().map(it -> renew(List.of(it)).getFirst()).toList();
            }
            log.error("login not renewed", e);
            return List.of(
                    refusal(CommonProblem.INTERNAL_ERROR, "The error was logged", List.of()));
        }
    }

    private RenewalReply reply(Outcome outcome, boolean https) {
        return switch (outcome) {
            case Outcome.Issued(var tokens) ->
                    new RenewalReply(HttpStatus.NO_CONTENT.value(), cookies.of(tokens, https), "");
            case Outcome.Refused(var problem, var detail) ->
                    refusal(problem, detail, SessionCookieService.cleared(https));
        };
    }

    private RenewalReply refusal(Problem problem, String detail, List<String> setCookies) {
        var document =
                ProblemWriter.document(problem, detail, SessionCookieService.PATH + "/refresh");
        return new RenewalReply(problem.status(), setCookies, json.writeValueAsString(document));
    }

    /// @param token the refresh token from the browser's cookie
    /// @param waitedMillis the milliseconds since the request arrived at the gateway
    /// @param key the request's `Idempotency-Key`
    record BatchedRenewal(Secret token, boolean https, long waitedMillis, @Nullable Secret key) {

        Use use() {
            return new Use(token, true, Duration.ofMillis(waitedMillis), key);
        }
    }

    /// The response for the browser.
    ///
    /// @param cookies the values of `Set-Cookie`
    /// @param body a problem document, or empty
    record RenewalReply(int status, List<String> cookies, String body) {}
}
