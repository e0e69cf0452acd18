package com.winemall.user.imports;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.user.domain.MarketingChoice;
import com.winemall.user.domain.MarketingChoice.Source;
import com.winemall.user.domain.User;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;

/// What a row of a file changes in an account, whether that is new or not. A file only adds: it
/// never overwrites what the customer or staff have entered in the shop. The exception is a
/// marketing opt-out, which always wins.
record RowRules(Instant now, ImportReport report) {

    private static final int RENEWAL_YEARS = 2;

    /// A file's date may lack its time or its zone, so an opt-out may be this much later than it
    /// says.
    private static final Duration DATE_MARGIN = Duration.ofDays(1);

    /// @return whether the user has changed
    boolean applyProfile(CustomerRow row, User user, List<CustomerGroupId> groups) {
        boolean changed =
                user.isUnclaimed()
                        && user.changeProfile(
                                Objects.requireNonNullElse(row.name(), user.name()),
                                Objects.requireNonNullElse(row.language(), user.locale()));
        if (user.isUnclaimed() && row.address() != null) {
            changed |= user.changeImportedAddress(row.address());
        }
        changed |= join(row, user, groups);
        changed |= addNote(row, user);
        return changed;
    }

    private boolean join(CustomerRow row, User user, List<CustomerGroupId> groups) {
        boolean changed = false;
        for (var group : groups) {
            changed |= user.canJoin(group) && user.join(group);
        }
        if (!user.groups().containsAll(groups)) {
            report.remark(Remark.GROUP_SKIPPED, row);
        }
        return changed;
    }

    private boolean addNote(CustomerRow row, User user) {
        var before = Objects.requireNonNullElse(user.note(), "");
        if (before.contains(row.note())) {
            return false;
        }
        var note = (before + "\n" + row.note()).strip();
        if (note.length() > User.NOTE_LENGTH_MAX) {
            report.remark(Remark.NOTE_SKIPPED, row);
            return false;
        }
        user.changeNote(note);
        return true;
    }

    /// An opt-out ends every consent, except one that the customer has given in the shop
    /// afterwards. An answer that is not understood may be an opt-out, so it ends a consent, too.
    /// For a user without a consent it is not stored, so that the corrected file can still bring
    /// one.
    ///
    /// @return whether the user has a new decision
    boolean applyOptOut(CustomerRow row, User user) {
        var before = user.marketing();
        boolean optsOut = before == null ? row.optsOut() : before.agreed() && ends(before, row);
        if (optsOut) {
            user.decide(new MarketingChoice(false, now, Source.IMPORT));
        }
        return optsOut;
    }

    private boolean ends(MarketingChoice consent, CustomerRow row) {
        var optedOutAt = row.optedOutAt();
        if (optedOutAt != null && !isGivenInShopAfter(consent, optedOutAt)) {
            report.remark(Remark.CONSENT_ENDED, row);
            return true;
        }
        if (row.hasUnknownAnswer()) {
            report.remark(Remark.CONSENT_ENDED_BY_UNKNOWN_ANSWER, row);
            return true;
        }
        if (optedOutAt != null) {
            report.remark(Remark.AGREED_SINCE, row);
        } else if (row.saysNo()) {
            report.remark(Remark.NO_WITHOUT_DATE, row);
        }
        return false;
    }

    private static boolean isGivenInShopAfter(MarketingChoice consent, Instant optedOutAt) {
        return consent.source() != Source.IMPORT
                && consent.decidedAt().isAfter(optedOutAt.plus(DATE_MARGIN));
    }

    /// A file's consent counts only as a user's first decision, so the order of files does not
    /// matter.
    ///
    /// @return whether the user has a new decision
    boolean applyConsent(CustomerRow row, User user) {
        var consentAt = row.consentAt();
        if (consentAt == null || user.agreesToMarketing()) {
            return false;
        }
        if (user.marketing() != null) {
            report.remark(Remark.DECIDED_SINCE, row);
            return false;
        }
        user.decide(new MarketingChoice(true, consentAt, Source.IMPORT));
        if (row.statement() != null) {
            user.recordConsentStatement(row.statement());
        }
        report.consents++;
        if (consentAt.atOffset(ZoneOffset.UTC).plusYears(RENEWAL_YEARS).toInstant().isBefore(now)) {
            report.remark(Remark.OLD_CONSENT, row);
        }
        return true;
    }
}
