package com.winemall.user.member;

import static com.winemall.starter.jdbc.Rows.instant;
import static com.winemall.starter.jdbc.Rows.instantOrNull;

import com.winemall.contracts.CustomerId;
import com.winemall.tokens.AccountPeriod;
import com.winemall.tokens.Grade;
import com.winemall.tokens.Role;
import com.winemall.user.password.Passwords;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A member of the shop. A change is stored by [Members#update]. The row is deleted when the member
/// leaves.
public final class Member {

    private static final long FIRST_VERSION = 1;

    private final UUID id;
    private final Instant createdAt;
    private String email;
    private String name;
    private String passwordHash;
    private Language locale;
    private Grade grade;
    private Role role;
    private boolean emailConfirmed;

    /// The address without its tag, once confirmed. Unique: one mailbox confirms one account.
    private @Nullable String confirmedMailbox;

    private @Nullable Instant confirmedAt;
    private boolean adult;

    /// HMAC of what the identification agency calls the person.
    private byte @Nullable [] identityHash;

    private AccountPeriod period;

    /// Consumers of this member's events ignore an event with an older version.
    private long version;

    Member(UUID id, NewMember wanted, Instant createdAt) {
        this.id = id;
        this.createdAt = createdAt;
        this.email = wanted.email().value();
        this.name = wanted.name();
        this.passwordHash = wanted.passwordHash();
        this.locale = wanted.locale();
        this.grade = Grade.STANDARD;
        this.role = wanted.role();
        this.emailConfirmed = wanted.verified();
        this.confirmedMailbox = wanted.verified() ? wanted.email().mailbox() : null;
        this.adult = wanted.verified();
        this.period = AccountPeriod.UNLIMITED;
        this.version = FIRST_VERSION;
    }

    Member(ResultSet row) throws SQLException {
        this.id = row.getObject("id", UUID.class);
        this.createdAt = instant(row, "created_at");
        this.email = row.getString("email");
        this.name = row.getString("name");
        this.passwordHash = row.getString("password_hash");
        this.locale = Language.of(row.getString("locale"));
        this.grade = Grade.valueOf(row.getString("grade"));
        this.role = Role.valueOf(row.getString("role"));
        this.emailConfirmed = row.getBoolean("email_confirmed");
        this.confirmedMailbox = row.getString("confirmed_mailbox");
        this.confirmedAt = instantOrNull(row, "confirmed_at");
        this.adult = row.getBoolean("adult");
        this.identityHash = row.getBytes("identity_hash");
        this.period =
                new AccountPeriod(
                        instantOrNull(row, "period_from"), instantOrNull(row, "period_until"));
        this.version = row.getLong("version");
    }

    public CustomerId id() {
        return new CustomerId(id);
    }

    public String email() {
        return email;
    }

    public String name() {
        return name;
    }

    public String passwordHash() {
        return passwordHash;
    }

    /// False for a member who has signed up at a provider and has not set one.
    boolean hasPassword() {
        return !Passwords.isNone(passwordHash);
    }

    public Language locale() {
        return locale;
    }

    public Grade grade() {
        return grade;
    }

    public Role role() {
        return role;
    }

    public boolean emailConfirmed() {
        return emailConfirmed;
    }

    /// When an address was first confirmed; null if none is. Members who needed no confirmation, or
    /// are from before this was stored, count from their sign-up.
    public @Nullable Instant confirmedAt() {
        return emailConfirmed ? Objects.requireNonNullElse(confirmedAt, createdAt) : null;
    }

    public boolean adult() {
        return adult;
    }

    /// An account belongs to the person whom it identified first.
    public boolean isIdentified() {
        return identityHash != null;
    }

    /// @param countsFrom null for a person's first account
    public void identifyAsAdult(byte[] hash, @Nullable Instant countsFrom) {
        adult = true;
        identityHash = hash.clone();
        countFrom(countsFrom);
    }

    public AccountPeriod period() {
        return period;
    }

    public long version() {
        return version;
    }

    public Instant createdAt() {
        return createdAt;
    }

    @Nullable String confirmedMailbox() {
        return confirmedMailbox;
    }

    byte @Nullable [] identityHash() {
        return identityHash;
    }

    long incrementVersion() {
        return ++version;
    }

    /// @return whether a value changed
    boolean changeProfile(String newName, Language newLocale) {
        if (name.equals(newName) && locale == newLocale) {
            return false;
        }
        name = newName;
        locale = newLocale;
        return true;
    }

    /// Effective with the next access token.
    ///
    /// @return whether the member had another grade
    boolean changeGrade(Grade next) {
        if (grade == next) {
            return false;
        }
        grade = next;
        return true;
    }

    /// For an account whose mailbox belonged to another one before.
    void countFrom(@Nullable Instant from) {
        period = new AccountPeriod(from, period.until());
    }

    /// @param confirmed replaces the current address if it is another one
    void confirmEmail(EmailAddress confirmed, Instant now) {
        confirmedAt = emailConfirmed ? confirmedAt : now;
        email = confirmed.value();
        emailConfirmed = true;
        confirmedMailbox = confirmed.mailbox();
    }

    /// Effective with the next access token.
    public void changeRole(Role newRole) {
        role = newRole;
    }

    void changePassword(String newHash) {
        passwordHash = newHash;
    }
}
