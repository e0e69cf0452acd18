package com.winemall.user.imports;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.Language;
import com.winemall.tokens.Role;
import com.winemall.user.consent.MarketingConsentService;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.EmailTakenException;
import com.winemall.user.domain.FormerMailboxRepository;
import com.winemall.user.domain.ImportedUserRepository;
import com.winemall.user.domain.NewUser;
import com.winemall.user.domain.RegisterUsersHandler;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserEventPublisher;
import com.winemall.user.group.CustomerGroupService;
import com.winemall.user.password.PasswordHasher;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Gives each customer of a file an account, or completes the one that exists. It sends no email.
///
/// Each batch is a transaction of its own, so that logins wait for no long lock. An import that is
/// interrupted can be retried, because a row that has been imported changes nothing.
@Component
class ImportCustomersHandler {

    private static final int ROWS_PER_BATCH = 500;
    private static final int NAME_LENGTH_MAX = 100;

    private final ImportedUserRepository users;
    private final RegisterUsersHandler registerUsers;
    private final CustomerGroupService groups;
    private final MarketingConsentService consents;
    private final FormerMailboxRepository formerMailboxes;
    private final UserEventPublisher events;
    private final PasswordHasher passwords;
    private final TransactionOperations transaction;
    private final Clock clock;

    ImportCustomersHandler(
            ImportedUserRepository users,
            RegisterUsersHandler registerUsers,
            CustomerGroupService groups,
            MarketingConsentService consents,
            FormerMailboxRepository formerMailboxes,
            UserEventPublisher events,
            PasswordHasher passwords,
            TransactionOperations transaction,
            Clock clock) {
        this.users = users;
        this.registerUsers = registerUsers;
        this.groups = groups;
        this.consents = consents;
        this.formerMailboxes = formerMailboxes;
        this.events = events;
        this.passwords = passwords;
        this.transaction = transaction;
        this.clock = clock;
    }

    void handle(List<CustomerRow> rows, Options options, ImportReport report) {
        for (var batch : rows.stream().gather(Gatherers.windowFixed(ROWS_PER_BATCH)).toList()) {
            try {
                report.add(importBatch(batch, options));
            } catch (EmailTakenException _) {
                // One of these customers has signed up this moment. The second attempt finds the
                // account.
                report.add(importBatch(batch, options));
            }
        }
    }

    private ImportReport importBatch(List<CustomerRow> rows, Options options) {
        return transaction.execute(status -> {
            groups.lock();
            var batch = new Batch(rows, options);
            rows.forEach(batch::apply);
            if (options.dryRun()) {
                status.setRollbackOnly();
            } else {
                batch.store();
            }
            return batch.report;
        });
    }

    /// @param group the name of a group that all customers of the file join
    /// @param language the default language for new accounts
    /// @param dryRun whether to report only
    record Options(@Nullable String group, Language language, boolean dryRun) {}

    /// The accounts of some rows, while they are locked and changed.
    private final class Batch {

        private final Options options;
        private final ImportReport report = new ImportReport();
        private final RowRules rules = new RowRules(clock.instant(), report);
        private final String noPassword = passwords.none();
        private final Map<String, User> existing = new HashMap<>();
        private final Set<EmailAddress> former;
        private final Map<String, User> byConfirmedMailbox = new HashMap<>();
        private final Map<String, CustomerGroupId> groupIds = new HashMap<>();
        private final List<User> added = new ArrayList<>();
        private final Set<User> changed = new LinkedHashSet<>();
        private final Set<User> decided = new LinkedHashSet<>();

        Batch(List<CustomerRow> rows, Options options) {
            this.options = options;
            var emails = rows.stream().map(CustomerRow::email).toList();
            for (var user : users.lock(emails)) {
                var email = new EmailAddress(user.email());
                existing.put(email.key(), user);
                if (user.emailConfirmed()) {
                    byConfirmedMailbox.put(email.mailbox(), user);
                }
            }
            former = formerMailboxes.among(emails);
        }

        void apply(CustomerRow row) {
            var existingUser = existing.get(row.email().key());
            var skipReason = skipReason(row, existingUser);
            if (skipReason != null) {
                report.remark(skipReason, row);
                applyOnlyOptOut(
                        row,
                        existingUser == null
                                ? byConfirmedMailbox.get(row.email().mailbox())
                                : existingUser);
                return;
            }
            var user = existingUser == null ? newAccount(row) : existingUser;
            boolean hasChanged = rules.applyProfile(row, user, groupsOf(row));
            if (rules.applyOptOut(row, user) || rules.applyConsent(row, user)) {
                decided.add(user);
                hasChanged = true;
            }
            if (existingUser == null) {
                added.add(user);
                report.added++;
            } else if (hasChanged) {
                changed.add(user);
                report.updated++;
            } else {
                report.unchanged++;
            }
        }

        private void applyOnlyOptOut(CustomerRow row, @Nullable User user) {
            if (user != null && rules.applyOptOut(row, user)) {
                decided.add(user);
                changed.add(user);
                report.updated++;
            }
        }

        private @Nullable Remark skipReason(CustomerRow row, @Nullable User existingUser) {
            if (row.isSkipped()) {
                return Remark.SKIPPED;
            }
            if (row.isInactive()) {
                return Remark.INACTIVE;
            }
            if (existingUser != null) {
                return existingUser.emailConfirmed() || existingUser.isUnclaimed()
                        ? null
                        : Remark.NOT_CONFIRMED;
            }
            if (byConfirmedMailbox.containsKey(row.email().mailbox())) {
                return Remark.SAME_MAILBOX;
            }
            return former.contains(row.email()) ? Remark.FORMER_ADDRESS : null;
        }

        /// The account is named by its address until the row gives it a name. Emails do not greet a
        /// customer by such a name.
        private User newAccount(CustomerRow row) {
            var address = row.email().value();
            var name = address.substring(0, Math.min(address.length(), NAME_LENGTH_MAX));
            return registerUsers.imported(
                    new NewUser(
                                    row.email(),
                                    name,
                                    noPassword,
                                    options.language(),
                                    Role.CUSTOMER,
                                    false)
                            .withLocaleAsDefault());
        }

        private List<CustomerGroupId> groupsOf(CustomerRow row) {
            return Stream.concat(Stream.ofNullable(options.group()), row.groups().stream())
                    .map(name ->
                            groupIds.computeIfAbsent(
                                    name,
                                    _ -> groups.named(name).orElseGet(() -> groups.create(name))))
                    .toList();
        }

        void store() {
            registerUsers.addImported(added);
            users.update(changed);
            events.publishChanges(List.copyOf(changed));
            consents.record(List.copyOf(decided));
        }
    }
}
