package com.winemall.user.login;

import com.winemall.starter.Outage;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.security.AccessRules;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemWriter;
import com.winemall.user.login.TokenRefreshHandler.Outcome;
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

/// Takes the refreshes of browsers that the gateway has collected into a batch. This path cannot be
/// reached from outside.
@RestController
class TokenRefreshBatchController {

    private static final Logger log = LoggerFactory.getLogger(TokenRefreshBatchController.class);

    private final TokenRefreshHandler handler;
    private final SessionCookieService cookies;
    private final JsonMapper json;

    TokenRefreshBatchController(
            TokenRefreshHandler handler, SessionCookieService cookies, JsonMapper json) {
        this.handler = handler;
        this.cookies = cookies;
        this.json = json;
    }

    /// Returns one reply for each refresh.
    @RolesAllowed(AccessRules.SERVICE)
    @PostMapping("/batches/token-refreshes")
    List<RefreshReply> refresh(@RequestBody List<BatchedRefresh> batch) {
        try {
            var outcomes = handler.refresh(batch.stream().map(BatchedRefresh::use).toList());
            return IntStream.range(0, batch.size())
                    .mapToObj(i -> reply(outcomes.get(i), batch.get(i).https()))
                    .toList();
        } catch (RuntimeException e) {
            if (Outage.isCauseOf(e)) {
                throw e;
            }
            if (batch.size() > 1) {
                // A refresh that was committed before the exception now counts as a retry.
                log.warn("batch of refreshes failed; refreshing each login alone", e);
                return batch.stream().map(it -> refresh(List.of(it)).getFirst()).toList();
            }
            log.error("login not refreshed", e);
            return List.of(
                    rejection(CommonProblem.INTERNAL_ERROR, "The error was logged", List.of()));
        }
    }

    private RefreshReply reply(Outcome outcome, boolean https) {
        return switch (outcome) {
            case Outcome.Issued(var tokens) ->
                    new RefreshReply(HttpStatus.NO_CONTENT.value(), cookies.of(tokens, https), "");
            case Outcome.Rejected(var problem, var detail) ->
                    rejection(problem, detail, SessionCookieService.cleared(https));
        };
    }

    private RefreshReply rejection(Problem problem, String detail, List<String> setCookies) {
        var document =
                ProblemWriter.document(problem, detail, SessionCookieService.PATH + "/refresh");
        return new RefreshReply(problem.status(), setCookies, json.writeValueAsString(document));
    }

    /// @param token the refresh token from the browser's cookie
    /// @param waitedMillis the milliseconds since the request arrived at the gateway
    /// @param key the request's `Idempotency-Key`
    record BatchedRefresh(Secret token, boolean https, long waitedMillis, @Nullable Secret key) {

        Use use() {
            return new Use(token, true, Duration.ofMillis(waitedMillis), key);
        }
    }

    /// The response for the browser.
    ///
    /// @param cookies the values of `Set-Cookie`
    /// @param body a problem document, or empty
    record RefreshReply(int status, List<String> cookies, String body) {}
}
