package com.winemall.user.imports;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.Language;
import com.winemall.tokens.Role;
import com.winemall.user.consent.MarketingConsentService;
import com.winemall.user.group.CustomerGroupService;
import com.winemall.user.member.EmailAddress;
import com.winemall.user.member.EmailTakenException;
import com.winemall.user.member.FormerMailboxRepository;
import com.winemall.user.member.Member;
import com.winemall.user.member.MemberEventPublisher;
import com.winemall.user.member.MemberRepository;
import com.winemall.user.member.NewMember;
import com.winemall.user.member.RegisterMembersHandler;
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

/// Gives each customer of a file an account, or completes the one that exists. It sends no mail.
///
/// Each batch is a transaction of its own, so that logins wait for no long lock. An import that is
/// interrupted can be repeated, because a row that has been imported changes nothing.
@Component
class ImportCustomersHandler {

    private static final int ROWS_PER_BATCH = 500;
    private static final int NAME_LENGTH_MAX = 100;

    private final MemberRepository members;
    private final RegisterMembersHandler registerMembers;
    private final CustomerGroupService groups;
    private final MarketingConsentService consents;
    private final FormerMailboxRepository formerMailboxes;
    private final MemberEventPublisher events;
    private final PasswordHasher passwords;
    private final TransactionOperations transaction;
    private final Clock clock;

    ImportCustomersHandler(
            MemberRepository members,
            RegisterMembersHandler registerMembers,
            CustomerGroupService groups,
            MarketingConsentService consents,
            FormerMailboxRepository formerMailboxes,
            MemberEventPublisher events,
            PasswordHasher passwords,
            TransactionOperations transaction,
            Clock clock) {
        this.members = members;
        this.registerMembers = registerMembers;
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
        private final Map<String, Member> existing = new HashMap<>();
        private final Set<EmailAddress> former;
        private final Map<String, Member> byConfirmedMailbox = new HashMap<>();
        private final Map<String, CustomerGroupId> groupIds = new HashMap<>();
        private final List<Member> added = new ArrayList<>();
        private final Set<Member> changed = new LinkedHashSet<>();
        private final Set<Member> decided = new LinkedHashSet<>();

        Batch(List<CustomerRow> rows, Options options) {
            this.options = options;
            var emails = rows.stream().map(CustomerRow::email).toList();
            var found =
                    members.findLockedByEmailKeyInOrConfirmedMailboxInOrderById(
                            emails.stream().map(EmailAddress::key).toList(),
                            emails.stream().map(EmailAddress::mailbox).toList());
            for (var member : found) {
                var email = new EmailAddress(member.email());
                existing.put(email.key(), member);
                if (member.emailConfirmed()) {
                    byConfirmedMailbox.put(email.mailbox(), member);
                }
            }
            former = formerMailboxes.among(emails);
        }

        void apply(CustomerRow row) {
            var known = existing.get(row.email().key());
            var obstacle = obstacle(row, known);
            if (obstacle != null) {
                report.remark(obstacle, row);
                applyOnlyRefusal(
                        row, known == null ? byConfirmedMailbox.get(row.email().mailbox()) : known);
                return;
            }
            var member = known == null ? newAccount(row) : known;
            boolean hasChanged = rules.applyProfile(row, member, groupsOf(row));
            if (rules.applyRefusal(row, member) || rules.applyConsent(row, member)) {
                decided.add(member);
                hasChanged = true;
            }
            if (known == null) {
                added.add(member);
                report.added++;
            } else if (hasChanged) {
                changed.add(member);
                report.updated++;
            } else {
                report.unchanged++;
            }
        }

        private void applyOnlyRefusal(CustomerRow row, @Nullable Member member) {
            if (member != null && rules.applyRefusal(row, member)) {
                decided.add(member);
                changed.add(member);
                report.updated++;
            }
        }

        private @Nullable Remark obstacle(CustomerRow row, @Nullable Member known) {
            if (known != null) {
                return known.emailConfirmed() || known.isUnclaimed() ? null : Remark.NOT_CONFIRMED;
            }
            if (byConfirmedMailbox.containsKey(row.email().mailbox())) {
                return Remark.SAME_MAILBOX;
            }
            return former.contains(row.email()) ? Remark.LEFT : null;
        }

        /// The account is named by its address until the row gives it a name. Mails do not greet a
        /// customer by such a name.
        private Member newAccount(CustomerRow row) {
            var address = row.email().value();
            var name = address.substring(0, Math.min(address.length(), NAME_LENGTH_MAX));
            return registerMembers.imported(
                    new NewMember(
                                    row.email(),
                                    name,
                                    passwords.none(),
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
            registerMembers.add(added);
            members.saveAllAndFlush(changed);
            events.publishChanges(List.copyOf(changed));
            consents.record(List.copyOf(decided));
        }
    }
}
