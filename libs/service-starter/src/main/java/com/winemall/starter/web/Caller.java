package com.winemall.starter.web;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.CustomerId;
import com.winemall.tokens.AccountPeriod;
import com.winemall.tokens.Grade;
import com.winemall.tokens.Role;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationToken;

/// The authenticated principal, read from the JWT access token. Controller methods can declare it
/// as a parameter.
///
/// @param id the user ID, or the ID of an integration's API key
/// @param name the name recorded with an operator's actions
/// @param adult whether a provider has verified the caller's age
/// @param period the period in which a sale or campaign must open for this account to take part
/// @param confirmedAt when the email address was first confirmed; null if the token lacks the claim
/// @param mailboxHash the keyed hash of the caller's mailbox, confirmed or not; null for an API key
/// @param groups the merchant's groups that the caller was in when the token was issued
/// @param staffAccount whether the caller belongs to the staff, even if the token has no staff
///   role; it grants nothing
public record Caller(
        CustomerId id,
        String name,
        Set<Role> roles,
        boolean emailConfirmed,
        boolean adult,
        Grade grade,
        AccountPeriod period,
        @Nullable Instant confirmedAt,
        @Nullable String mailboxHash,
        Set<CustomerGroupId> groups,
        boolean staffAccount) {

    /// The claim of a staff member whose token lacks their role. It is absent otherwise.
    public static final String STAFF_CLAIM = "staff";

    /// The claim with the IDs of the user's groups. It is absent if there are none.
    public static final String GROUPS_CLAIM = "groups";

    /// The claim with the ID of the guest that the browser was before its login. It is absent
    /// otherwise.
    public static final String FORMER_GUEST_CLAIM = "former_guest";

    public Caller {
        roles = Set.copyOf(roles);
        groups = Set.copyOf(groups);
        staffAccount = staffAccount || isStaff(roles);
    }

    public boolean has(Role role) {
        return roles.contains(role) || roles.contains(Role.ADMIN);
    }

    /// Whether the caller may read who has bought an order, and how it was paid. CELLAR may not.
    public boolean maySeeBuyersAndPayments() {
        return has(Role.SUPPORT) || has(Role.ACCOUNTING);
    }

    /// Returns the caller's name and ID for audit trails.
    public String nameAndId() {
        return name + " (" + id + ")";
    }

    /// Whether the caller has any role beside that of a customer. That may be ACCOUNTING, so this
    /// must not decide whether the caller may change something.
    public boolean isStaff() {
        return isStaff(roles);
    }

    private static boolean isStaff(Set<Role> roles) {
        return roles.stream().anyMatch(role -> role != Role.CUSTOMER);
    }

    /// Returns the keyed hash of the caller's mailbox, or null if the address is unconfirmed.
    public @Nullable String confirmedMailboxHash() {
        return emailConfirmed ? mailboxHash : null;
    }

    /// Guards endpoints that have a per-person limit. Without this check, one person could use many
    /// accounts with fake addresses.
    ///
    /// @throws ProblemException `EMAIL_NOT_CONFIRMED` if the email address is unconfirmed
    public void requireConfirmedEmail() {
        if (!emailConfirmed) {
            throw new ProblemException(
                    CommonProblem.EMAIL_NOT_CONFIRMED,
                    "Confirm your email address with the link that we sent you, then refresh your access token");
        }
    }

    /// Returns the caller of the current request. A controller uses this instead of a parameter if
    /// it shares its interface with a client.
    ///
    /// @throws ProblemException `UNAUTHENTICATED`
    public static Caller current() {
        return of(currentToken());
    }

    /// Returns the staff member or the API key whose request this thread handles, if any.
    public static Optional<Caller> currentStaff() {
        return SecurityContextHolder.getContext().getAuthentication()
                                instanceof JwtAuthenticationToken it
                        && isStaff(rolesOf(it.getToken()))
                ? Optional.of(of(it.getToken()))
                : Optional.empty();
    }

    /// Returns the guest that the browser of the current request was before its login, if any.
    public static @Nullable CustomerId currentFormerGuest() {
        var id = currentToken().getClaimAsString(FORMER_GUEST_CLAIM);
        return id == null ? null : new CustomerId(UUID.fromString(id));
    }

    /// Returns the `Authorization` header with which to call another service for [#current].
    public static String currentAuthorization() {
        return "Bearer " + currentToken().getTokenValue();
    }

    static Jwt currentToken() {
        var authentication = SecurityContextHolder.getContext().getAuthentication();
        if (!(authentication instanceof JwtAuthenticationToken token)) {
            throw new ProblemException(
                    CommonProblem.UNAUTHENTICATED, "Log in and send the access token");
        }
        return token.getToken();
    }

    /// @param token a verified JWT
    public static Caller of(Jwt token) {
        var subject = Objects.requireNonNull(token.getSubject(), "access token without a subject");
        var name = token.getClaimAsString("name");
        return new Caller(
                new CustomerId(UUID.fromString(subject)),
                name == null ? subject : name,
                rolesOf(token),
                // Only the tokens of users who have yet to confirm have this claim.
                !Boolean.FALSE.equals(token.getClaimAsBoolean("email_verified")),
                Boolean.TRUE.equals(token.getClaimAsBoolean("adult")),
                gradeOf(token),
                new AccountPeriod(
                        token.getClaimAsInstant(AccountPeriod.FROM),
                        token.getClaimAsInstant(AccountPeriod.UNTIL)),
                token.getClaimAsInstant("confirmed_at"),
                token.getClaimAsString("mailbox_hash"),
                groupsOf(token),
                Boolean.TRUE.equals(token.getClaims().get(STAFF_CLAIM)));
    }

    private static Set<CustomerGroupId> groupsOf(Jwt token) {
        var ids = token.getClaimAsStringList(GROUPS_CLAIM);
        return ids == null
                ? Set.of()
                : ids.stream()
                        .map(id -> new CustomerGroupId(UUID.fromString(id)))
                        .collect(Collectors.toSet());
    }

    /// A newer user-service may issue a grade that this service does not know. It counts as
    /// STANDARD.
    private static Grade gradeOf(Jwt token) {
        var name = token.getClaimAsString(Grade.CLAIM);
        return Stream.of(Grade.values())
                .filter(grade -> grade.name().equals(name))
                .findFirst()
                .orElse(Grade.STANDARD);
    }

    /// A newer user-service may issue roles that this service does not know.
    private static Set<Role> rolesOf(Jwt token) {
        // `getClaimAsStringList` would look for a converter each time, which is slow under load.
        List<?> names = token.getClaims().get("roles") instanceof List<?> list ? list : List.of();
        var roles = EnumSet.allOf(Role.class);
        roles.removeIf(role -> !names.contains(role.name()));
        return roles;
    }
}
