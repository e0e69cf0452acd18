package com.winemall.user.domain;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Language;
import com.winemall.contracts.user.MarketingDecision;
import com.winemall.starter.clients.api.user.ImportedAddress;
import com.winemall.starter.clients.api.user.Profile;
import com.winemall.starter.database.jpa.EntityWithAssignedId;
import com.winemall.starter.search.NameSearch;
import com.winemall.tokens.AccountPeriod;
import com.winemall.tokens.Grade;
import com.winemall.tokens.Role;
import com.winemall.user.password.PasswordHasher;
import com.winemall.user.secret.RandomToken;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.PrePersist;
import jakarta.persistence.PreUpdate;
import jakarta.persistence.Table;
import jakarta.persistence.Version;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;
import org.jspecify.annotations.Nullable;

/// An account, or a [guest][#isGuest]. A user is changed only while [UserRepository#findLockedById]
/// locks the row, which is deleted with the account.
@Entity
@Table(name = "user_account")
public final class User extends EntityWithAssignedId<UUID> {

    /// A user's groups are in each access token, which has to fit into a cookie.
    public static final int GROUPS_MAX = 20;

    /// The longest note, in characters.
    public static final int NOTE_LENGTH_MAX = 2_000;

    /// How often a guest can correct the address. Each correction sends emails to a typed address.
    public static final int EMAIL_CORRECTIONS_MAX = 3;

    private static final long FIRST_VERSION = 1;

    @Id private UUID id;
    private Instant createdAt;
    private String email;

    /// The address in lower case, which the database derives for the one account that holds it. It
    /// is mapped only for queries.
    @Column(insertable = false, updatable = false)
    @SuppressWarnings("UnusedVariable")
    private @Nullable String emailKey;

    /// Takes the place of [#emailKey] if another account held the address at the sign-up.
    private @Nullable String sharedEmailKey;

    private String name;
    private String passwordHash;

    @Convert(converter = LanguageConverter.class)
    private Language locale;

    /// False while the user has the language that the shop or its staff gave the account.
    private boolean localeChosen;

    @Enumerated(EnumType.STRING)
    private Grade grade;

    @Enumerated(EnumType.STRING)
    private Role role;

    private boolean emailConfirmed;

    /// The mailbox, once the address is confirmed. It is unique, so that one mailbox confirms only
    /// one account.
    @SuppressWarnings("UnusedVariable")
    private @Nullable String confirmedMailbox;

    private @Nullable Instant confirmedAt;
    private boolean adult;

    /// Whether only the simulator has verified the age. Null until `SimulatedAgeCheckJob` has
    /// classified a verification whose provider was not recorded.
    @SuppressWarnings("UnusedVariable")
    private @Nullable Boolean ageCheckSimulated = false;

    /// HMAC of what the identification agency calls the person.
    private byte @Nullable [] identityHash;

    private @Nullable Instant periodFrom;

    /// It is written only by SQL, when the same person is identified with another account.
    @Column(insertable = false, updatable = false)
    private @Nullable Instant periodUntil;

    private UUID[] groupIds = {};

    /// The staff note about the customer.
    private @Nullable String note;

    @Embedded private @Nullable AccountBlock block;
    private @Nullable Instant importedAt;
    private boolean unclaimed;

    @JdbcTypeCode(SqlTypes.JSON)
    private @Nullable ImportedAddress importedAddress;

    private boolean beganWithLink;
    private boolean guest;
    private int emailCorrections;

    private boolean subscriptionRequested;

    /// The stored [#searchText()].
    @SuppressWarnings("UnusedVariable")
    private @Nullable String searchText;

    @Embedded private @Nullable MarketingChoice marketing;
    @Embedded private @Nullable ConsentStatement consentStatement;

    /// It is made with the first decision and never changes, so that links in old emails work.
    private @Nullable String unsubscribeToken;

    /// Hibernate increments it when it flushes a change. Consumers of this user's events ignore an
    /// event with an older version.
    @Version private long version;

    @SuppressWarnings("NullAway.Init") // Hibernate sets the fields.
    private User() {}

    User(UUID id, NewUser newUser, Instant createdAt) {
        this.id = id;
        this.createdAt = createdAt;
        this.email = newUser.email().value();
        this.name = newUser.name();
        this.passwordHash = newUser.passwordHash();
        this.locale = newUser.locale();
        this.localeChosen = newUser.localeChosen();
        this.grade = Grade.STANDARD;
        this.role = newUser.role();
        this.emailConfirmed = newUser.verified();
        this.confirmedMailbox = newUser.verified() ? newUser.email().mailbox() : null;
        this.confirmedAt = newUser.verified() ? createdAt : null;
        this.adult = newUser.verified();
        this.version = FIRST_VERSION;
    }

    @Override
    public UUID getId() {
        return id;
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

    /// The second line of an imported address has the company.
    String searchText() {
        return NameSearch.textOf(
                name, email, importedAddress == null ? null : importedAddress.line2());
    }

    @PrePersist
    @PreUpdate
    void updateSearchText() {
        searchText = searchText();
    }

    public String passwordHash() {
        return passwordHash;
    }

    /// False for a guest, and for a user who began with a login link, at a provider or in an
    /// import, and has not set one.
    public boolean hasPassword() {
        return !PasswordHasher.isNone(passwordHash);
    }

    public Language locale() {
        return locale;
    }

    boolean isLocaleChosen() {
        return localeChosen;
    }

    @Nullable String unsubscribeToken() {
        return unsubscribeToken;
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

    /// Returns when an address was first confirmed, or null if none is. The sign-up time is used
    /// for users who needed no confirmation. An imported account counts from its import, because
    /// the merchant knew the customer by then.
    public @Nullable Instant confirmedAt() {
        return confirmedAt;
    }

    public boolean adult() {
        return adult;
    }

    /// Whether a person has been identified with this account. The account stays bound to that
    /// person.
    public boolean isIdentified() {
        return identityHash != null;
    }

    /// @param countsFrom the time from which the account is eligible; null for a person's first
    ///   account
    public void identifyAsAdult(byte[] hash, @Nullable Instant countsFrom, boolean isSimulated) {
        markAdult(isSimulated);
        identityHash = hash.clone();
        if (countsFrom != null) {
            countFrom(countsFrom);
        }
    }

    /// Records a guest's age verification. It binds no person, because a guest lasts for one
    /// session.
    public void markAdult(boolean isSimulated) {
        adult = true;
        ageCheckSimulated = isSimulated;
    }

    public AccountPeriod period() {
        return new AccountPeriod(periodFrom, periodUntil);
    }

    public long version() {
        return version;
    }

    public Instant createdAt() {
        return createdAt;
    }

    public List<CustomerGroupId> groups() {
        return Stream.of(groupIds).map(CustomerGroupId::new).toList();
    }

    public @Nullable String note() {
        return note;
    }

    /// Returns when the account was created from the merchant's file, or null if it was not.
    public @Nullable Instant importedAt() {
        return importedAt;
    }

    /// Whether the account was imported or made for a subscriber, and its owner has not claimed it.
    public boolean isUnclaimed() {
        return unclaimed;
    }

    /// Whether the account only holds the address of a subscriber, who has given no name yet.
    public boolean isOnlySubscriber() {
        return unclaimed && importedAt == null;
    }

    /// Whether another account takes this one's address by confirming it. A blocked subscriber
    /// keeps the address, so that the block cannot be shed.
    public boolean yieldsEmail() {
        return isProvisional() || (isOnlySubscriber() && role == Role.CUSTOMER && block == null);
    }

    /// Returns the latest decision about marketing, or null if there has been none.
    public @Nullable MarketingChoice marketing() {
        return marketing;
    }

    /// Whether the latest decision is a consent. It may still wait for a confirmed address.
    public boolean agreesToMarketing() {
        return marketing != null && marketing.agreed();
    }

    /// Whether the age check has found a minor, and has not been passed since.
    public boolean isKnownMinor() {
        return !adult
                && marketing != null
                && marketing.source() == MarketingChoice.Source.AGE_CHECK;
    }

    /// Returns null unless a consent was imported on the merchant's word. It outlasts that consent.
    public @Nullable ConsentStatement consentStatement() {
        return consentStatement;
    }

    public void recordConsentStatement(ConsentStatement statement) {
        consentStatement = statement;
    }

    public Profile profile() {
        return new Profile(
                id(),
                email,
                name,
                grade,
                locale,
                localeChosen ? null : true,
                role,
                emailConfirmed,
                adult,
                createdAt,
                hasPassword() ? null : true,
                isUnclaimed() ? true : null,
                guest ? true : null,
                guest ? correctionsLeft() : null,
                marketing != null && marketing.agreed() ? marketing.decidedAt() : null,
                groups().isEmpty() ? null : groups(),
                importedAddress);
    }

    /// Leaves out a decision that a stranger may have made with this address. It also leaves out
    /// that of the age check, because an email would confirm it as the user's own choice.
    public @Nullable MarketingDecision marketingDecision() {
        return marketing == null
                        || marketing.source() == MarketingChoice.Source.AGE_CHECK
                        || (marketing.needsConfirmedAddress() && !emailConfirmed)
                ? null
                : new MarketingDecision(
                        marketing.agreed(),
                        marketing.decidedAt(),
                        marketing.source() == MarketingChoice.Source.IMPORT,
                        Objects.requireNonNull(unsubscribeToken));
    }

    /// Whether a visitor typed the address, which may therefore be another person's.
    public boolean isUnconfirmed() {
        return !emailConfirmed && !unclaimed;
    }

    /// Whether this is an unconfirmed customer, who may be a stranger to the address. Whoever
    /// proves the mailbox with another account takes the address (ADR 113).
    public boolean isProvisional() {
        return isUnconfirmed() && role == Role.CUSTOMER;
    }

    /// Whether another account held the address at the sign-up. No response may depend on this.
    public boolean sharesEmail() {
        return sharedEmailKey != null;
    }

    void shareEmail() {
        sharedEmailKey = new EmailAddress(email).key();
    }

    /// Marks a new user as an imported account, which its customer has to claim by a link.
    void markImported() {
        importedAt = createdAt;
        unclaimed = true;
    }

    /// Marks a new user as a subscriber, who can claim the account by a link.
    void markSubscriber() {
        unclaimed = true;
    }

    /// Frees the address of a new user or of one who [yields it][#yieldsEmail], and leaves the user
    /// no way to log in.
    public void becomeGuest(String noPassword) {
        guest = true;
        unclaimed = false;
        sharedEmailKey = null;
        passwordHash = noPassword;
        identityHash = null;
    }

    /// Whether the user is one browser session that has checked out. Its address is only the
    /// contact for its orders, and no password or link opens it (ADR 113).
    public boolean isGuest() {
        return guest;
    }

    public int correctionsLeft() {
        return EMAIL_CORRECTIONS_MAX - emailCorrections;
    }

    /// Replaces a guest's address. Corrections by staff do not count towards the limit.
    public void correctEmail(EmailAddress corrected, boolean byStaff) {
        email = corrected.value();
        emailCorrections += byStaff ? 0 : 1;
    }

    /// Whether a guest asked for marketing emails at the checkout. That is no consent, which only
    /// the mailbox's owner can give.
    public boolean hasRequestedSubscription() {
        return subscriptionRequested;
    }

    public void requestSubscription() {
        subscriptionRequested = true;
    }

    public void markBeganWithLink() {
        beganWithLink = true;
    }

    /// Whether the mailbox is the account's only credential. Such an account cannot have a passkey,
    /// a login provider or two-factor authentication, because adding one needs a password or a
    /// provider login.
    public boolean logsInByLink() {
        return (beganWithLink || unclaimed) && !hasPassword() && role == Role.CUSTOMER;
    }

    public void claim() {
        unclaimed = false;
    }

    public boolean canJoin(CustomerGroupId group) {
        return groupIds.length < GROUPS_MAX || groups().contains(group);
    }

    /// The caller must have checked [#canJoin].
    ///
    /// @return whether the user was not in the group
    public boolean join(CustomerGroupId group) {
        if (groups().contains(group)) {
            return false;
        }
        groupIds =
                Stream.concat(Stream.of(groupIds), Stream.of(group.value())).toArray(UUID[]::new);
        return true;
    }

    /// @return whether the user was in the group
    public boolean leaveGroup(CustomerGroupId group) {
        int before = groupIds.length;
        groupIds = Stream.of(groupIds).filter(it -> !it.equals(group.value())).toArray(UUID[]::new);
        return groupIds.length < before;
    }

    /// Returns null unless staff have blocked the account.
    public @Nullable AccountBlock block() {
        return block;
    }

    public void blockWith(AccountBlock block) {
        this.block = block;
    }

    public void unblock() {
        block = null;
    }

    @Nullable ImportedAddress importedAddress() {
        return importedAddress;
    }

    /// @return whether the user had another one
    public boolean changeImportedAddress(@Nullable ImportedAddress address) {
        boolean isOther = !Objects.equals(importedAddress, address);
        importedAddress = address;
        return isOther;
    }

    public void changeNote(@Nullable String newNote) {
        note = newNote;
    }

    /// `MarketingConsentService.record` has to add the decision to the history.
    public void decide(MarketingChoice choice) {
        marketing = choice;
        if (unsubscribeToken == null) {
            unsubscribeToken = RandomToken.next().value();
        }
    }

    /// For a subscriber whose decisions have moved to another account.
    public void forgetMarketing() {
        marketing = null;
        unsubscribeToken = null;
    }

    /// @return whether a value changed
    public boolean changeProfile(String newName, Language newLocale) {
        if (name.equals(newName) && locale.equals(newLocale)) {
            return false;
        }
        name = newName;
        locale = newLocale;
        return true;
    }

    /// Records that the language is the user's own choice.
    ///
    /// @return whether it was only a default before
    public boolean markLocaleChosen() {
        boolean wasDefault = !localeChosen;
        localeChosen = true;
        return wasDefault;
    }

    /// The change takes effect with the next access token.
    ///
    /// @return whether the user had another grade
    public boolean changeGrade(Grade next) {
        if (grade == next) {
            return false;
        }
        grade = next;
        return true;
    }

    /// Sets the time from which the account can take part in new sales and campaigns. It is needed
    /// if the mailbox or the person had another account before. If both had, the later time counts.
    public void countFrom(Instant from) {
        if (periodFrom == null || from.isAfter(periodFrom)) {
            periodFrom = from;
        }
    }

    /// @param confirmed the confirmed address, which replaces the current one if different
    public void confirmEmail(EmailAddress confirmed, Instant now) {
        if (!emailConfirmed
                && marketing != null
                && marketing.agreed()
                && marketing.needsConfirmedAddress()) {
            // The consent takes effect now, and its two years begin.
            marketing = new MarketingChoice(true, now, marketing.source());
        }
        confirmedAt = emailConfirmed ? confirmedAt : Objects.requireNonNullElse(importedAt, now);
        email = confirmed.value();
        sharedEmailKey = null;
        emailConfirmed = true;
        confirmedMailbox = confirmed.mailbox();
    }

    /// The change takes effect with the next access token.
    public void changeRole(Role newRole) {
        role = newRole;
    }

    public void changePassword(String newHash) {
        passwordHash = newHash;
    }
}
