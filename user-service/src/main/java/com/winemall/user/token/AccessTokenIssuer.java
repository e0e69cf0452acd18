package com.winemall.user.token;

import com.nimbusds.jwt.JWTClaimsSet;
import com.winemall.contracts.CustomerGroupId;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.StepUpRequiredException;
import com.winemall.tokens.AccountPeriod;
import com.winemall.tokens.Grade;
import com.winemall.tokens.KeyExchange;
import com.winemall.tokens.Revocation;
import com.winemall.tokens.Role;
import com.winemall.tokens.TokenDecoder;
import com.winemall.user.domain.MailboxHasher;
import com.winemall.user.domain.User;
import com.winemall.user.session.Session;
import com.winemall.user.session.SessionRepository;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Issues the access tokens by which all services authenticate requests.
@Component
public class AccessTokenIssuer {

    /// The gateways reject a token sooner if it is revoked.
    public static final Duration LIFETIME = Duration.ofMinutes(15);

    private final SigningKeyStore keys;
    private final Clock clock;
    private final MailboxHasher mailboxHasher;

    AccessTokenIssuer(SigningKeyStore keys, Clock clock, MailboxHasher mailboxHasher) {
        this.keys = keys;
        this.clock = clock;
        this.mailboxHasher = mailboxHasher;
    }

    /// @param role the token's role, which may have fewer rights than the user's own role
    public AccessToken issue(User user, Role role, Session session) {
        return issue(claimsOf(user, role, session), LIFETIME);
    }

    /// For load tests. The token belongs to no login.
    public AccessToken issue(User user, Role role, Duration lifetime) {
        return issue(claimsOf(user, role), lifetime);
    }

    /// For a customer who has just come back from a provider.
    public AccessToken issueAfterProviderLogin(User user, Session session) {
        var now = clock.instant().getEpochSecond();
        var claims =
                claimsOf(user, Role.CUSTOMER, session)
                        .claim(SessionRepository.PROVIDER_LOGIN_CLAIM, now);
        return issue(claims, LIFETIME);
    }

    private JWTClaimsSet.Builder claimsOf(User user, Role role, Session session) {
        var guest = session.formerGuestId();
        return claimsOf(user, role)
                .claim(Caller.FORMER_GUEST_CLAIM, guest == null ? null : guest.toString())
                .claim(StepUpRequiredException.AUTH_TIME_CLAIM, session.beganAt().getEpochSecond())
                .claim(Revocation.LOGIN_CLAIM, session.id().toString())
                .claim(Revocation.ISSUED_CLAIM, session.refreshedAt().toEpochMilli());
    }

    private JWTClaimsSet.Builder claimsOf(User user, Role role) {
        var claims =
                new JWTClaimsSet.Builder()
                        .subject(user.id().toString())
                        .claim("name", user.name())
                        .claim("locale", user.locale().code())
                        .claim("mailbox_hash", mailboxHasher.hash(user))
                        .claim(Revocation.VERSION_CLAIM, user.version())
                        .claim("roles", roles(role));
        if (role == Role.CUSTOMER && user.role() != Role.CUSTOMER) {
            claims.claim(Caller.STAFF_CLAIM, true);
        }
        var confirmedAt = user.confirmedAt();
        if (confirmedAt == null) {
            claims.claim("email_verified", false);
        } else {
            claims.claim("confirmed_at", Date.from(confirmedAt));
        }
        if (user.adult()) {
            claims.claim("adult", true);
        }
        if (user.grade() != Grade.STANDARD) {
            claims.claim(Grade.CLAIM, user.grade().name());
        }
        if (!user.groups().isEmpty()) {
            claims.claim(
                    Caller.GROUPS_CLAIM,
                    user.groups().stream().map(CustomerGroupId::toString).toList());
        }
        var period = user.period();
        if (period.from() != null) {
            claims.claim(AccountPeriod.FROM, Date.from(period.from()));
        }
        if (period.until() != null) {
            claims.claim(AccountPeriod.UNTIL, Date.from(period.until()));
        }
        return claims;
    }

    /// Staff are customers, too.
    private static List<String> roles(Role role) {
        return Stream.of(Role.CUSTOMER, role).distinct().map(Role::name).toList();
    }

    /// For an integration with an API key. Its name is marked, so that histories distinguish it
    /// from a person.
    ///
    /// @param end the key's expiry time, which caps the token's; null if it has none
    public AccessToken issueToKey(UUID id, String name, List<Role> roles, @Nullable Instant end) {
        var now = clock.instant();
        boolean endsSooner = end != null && end.isBefore(now.plus(KeyExchange.TOKEN_LIFETIME));
        return issue(
                new JWTClaimsSet.Builder()
                        .subject(id.toString())
                        .claim("name", name + " (API)")
                        .claim("roles", roles.stream().map(Role::name).toList()),
                now,
                endsSooner ? Duration.between(now, end) : KeyExchange.TOKEN_LIFETIME);
    }

    /// For the scheduled audit. Its role allows reading `/audit/**` and nothing else.
    public AccessToken issueToAuditor(Duration lifetime) {
        return issue(
                new JWTClaimsSet.Builder()
                        .subject("auditor")
                        .claim("name", "auditor")
                        .claim("roles", List.of("AUDITOR")),
                lifetime);
    }

    private AccessToken issue(JWTClaimsSet.Builder claims, Duration lifetime) {
        return issue(claims, clock.instant(), lifetime);
    }

    private AccessToken issue(JWTClaimsSet.Builder claims, Instant now, Duration lifetime) {
        claims.issuer(TokenDecoder.ISSUER)
                .issueTime(Date.from(now))
                .expirationTime(Date.from(now.plus(lifetime)));
        return new AccessToken(keys.sign(claims.build()), lifetime);
    }

    /// @param expiresIn the lifetime from the time of issue
    public record AccessToken(Secret value, Duration expiresIn) {}
}
