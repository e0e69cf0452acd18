package com.winemall.user.apikey;

import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.SecurityLog;
import com.winemall.starter.web.StepUpRequiredException;
import com.winemall.tokens.KeyExchange;
import com.winemall.tokens.Role;
import com.winemall.user.secret.RandomToken;
import com.winemall.user.validation.PersonName;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/keys")
class ApiKeyController {

    /// A key with ADMIN could create other ways into the shop, which would outlast its revocation.
    private static final Set<Role> ROLES = Set.of(Role.CELLAR, Role.SUPPORT, Role.ACCOUNTING);

    private static final Duration LIFETIME_MAX = Duration.ofDays(3_653);

    private final Clock clock;
    private final ApiKeyRepository keys;

    ApiKeyController(Clock clock, ApiKeyRepository keys) {
        this.clock = clock;
        this.keys = keys;
    }

    /// Newest first, including the revoked ones.
    @Operation(
            summary = "List API keys",
            description = "Returns API keys without their secrets, newest first.")
    @RolesAllowed("ADMIN")
    @GetMapping
    PageOf<ApiKey> list(@Valid Paging paging) {
        return keys.newestFirst(paging);
    }

    @Operation(
            summary = "Create an API key",
            description =
                    """
                    The `key` is returned only in this response. Integrations send it in place of an
                    access token. Requires a login within the last five minutes (step-up
                    authentication).
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("401 INSUFFICIENT_USER_AUTHENTICATION")
    @PostMapping
    @ResponseStatus(HttpStatus.CREATED)
    CreatedApiKey create(Caller caller, @Valid @RequestBody NewApiKey body) {
        var now = clock.instant();
        StepUpRequiredException.check(now);
        if (body.roles().isEmpty() || !ROLES.containsAll(body.roles())) {
            throw ProblemException.invalid(
                    "roles", "must be one or more of CELLAR, SUPPORT and ACCOUNTING");
        }
        // The key's last access token ends with it, and tokens have whole seconds.
        var end =
                body.expiresAt() == null ? null : body.expiresAt().truncatedTo(ChronoUnit.SECONDS);
        if (end != null && (!end.isAfter(now) || end.isAfter(now.plus(LIFETIME_MAX)))) {
            throw ProblemException.invalid("expiresAt", "must be within the next ten years");
        }
        var key = new Secret(KeyExchange.PREFIX + RandomToken.next().value());
        var name = body.name().strip();
        var roles = body.roles().stream().distinct().sorted().toList();
        var id = keys.add(key, name, roles, end, caller);
        SecurityLog.about(caller.id()).addKeyValue("keyId", id).log("API key created");
        return new CreatedApiKey(id, name, roles, end, key);
    }

    /// @param id the API key ID
    @Operation(
            summary = "Adopt an API key",
            description =
                    """
                    A key whose administrator has lost that role has `orphanedAt`, and expires within
                    a day. A `suspended` key has expired after a data loss.
                    Adopting either restores its `expiresAt`, and keeps its secret. Any other
                    valid key is returned unchanged. Requires a login within the last five minutes
                    (step-up authentication).
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"401 INSUFFICIENT_USER_AUTHENTICATION", "404 NOT_FOUND"})
    @PostMapping("/{id}/adoption")
    ApiKey adopt(Caller caller, @PathVariable UUID id) {
        StepUpRequiredException.check(clock.instant());
        return keys.adopt(id, caller)
                .orElseThrow(() ->
                        new ProblemException(
                                CommonProblem.NOT_FOUND, "No valid API key has the id " + id));
    }

    /// @param id the API key ID
    @Operation(
            summary = "Revoke an API key",
            description = "The key stops working within a second or two.")
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 NOT_FOUND")
    @DeleteMapping("/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void revoke(Caller caller, @PathVariable UUID id) {
        if (!keys.revoke(id, caller.name())) {
            throw new ProblemException(CommonProblem.NOT_FOUND, "No API key has the id " + id);
        }
        SecurityLog.about(caller.id()).addKeyValue("keyId", id).log("API key revoked");
    }

    /// A request to create an API key.
    ///
    /// @param name the display name
    /// @param roles the roles to grant: `CELLAR`, `SUPPORT` or `ACCOUNTING`
    /// @param expiresAt the expiry time, within ten years; omit for a key that does not expire
    record NewApiKey(
            @NotNull @PersonName String name,
            @NotNull List<@NotNull Role> roles,
            @Nullable Instant expiresAt) {}

    /// A new API key with its secret.
    ///
    /// @param id the API key ID
    /// @param name the display name
    /// @param roles the granted roles
    /// @param expiresAt the expiry time; absent if the key does not expire
    /// @param key the secret to send as a bearer token; returned only once
    record CreatedApiKey(
            UUID id, String name, List<Role> roles, @Nullable Instant expiresAt, Secret key) {}
}
