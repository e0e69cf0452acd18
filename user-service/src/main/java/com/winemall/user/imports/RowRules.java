package com.winemall.user.imports;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.user.member.AdvertisingChoice;
import com.winemall.user.member.AdvertisingChoice.Source;
import com.winemall.user.member.Member;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;

/// What a row of a file changes in an account, whether that is new or not. A file only adds: it
/// never overwrites what the customer or staff have entered in the shop.
record RowRules(Instant now, ImportReport report) {

    private static final int RENEWAL_YEARS = 2;

    /// @return whether the member has changed
    boolean applyProfile(CustomerRow row, Member member, List<CustomerGroupId> groups) {
        boolean changed =
                member.isUnclaimed()
                        && member.changeProfile(
                                Objects.requireNonNullElse(row.name(), member.name()),
                                Objects.requireNonNullElse(row.language(), member.locale()));
        changed |= join(row, member, groups);
        changed |= addNote(row, member);
        return changed;
    }

    private boolean join(CustomerRow row, Member member, List<CustomerGroupId> groups) {
        boolean changed = false;
        for (var group : groups) {
            changed |= member.canJoin(group) && member.join(group);
        }
        if (!member.groups().containsAll(groups)) {
            report.remark(Remark.GROUP_LEFT_OUT, row);
        }
        return changed;
    }

    private boolean addNote(CustomerRow row, Member member) {
        var before = Objects.requireNonNullElse(member.note(), "");
        if (before.contains(row.note())) {
            return false;
        }
        var note = (before + "\n" + row.note()).strip();
        if (note.length() > Member.NOTE_LENGTH_MAX) {
            report.remark(Remark.NOTE_LEFT_OUT, row);
            return false;
        }
        member.changeNote(note);
        return true;
    }

    /// A file replaces only a decision that came from a file. A refusal counts from the day of its
    /// import, so that an older list cannot bring the consent back.
    ///
    /// @return whether the member has a new decision
    boolean applyAdvertising(CustomerRow row, Member member) {
        var before = member.advertising();
        boolean isOwn = before != null && before.source() != Source.IMPORT;
        if (row.refuses() && !isOwn && (before == null || before.agreed())) {
            member.decide(new AdvertisingChoice(false, now, Source.IMPORT));
            return true;
        }
        var consentAt = row.consentAt();
        if (consentAt == null || member.agreesToAdvertising()) {
            return false;
        }
        if (before != null && (isOwn || !consentAt.isAfter(before.decidedAt()))) {
            report.remark(Remark.DECIDED_SINCE, row);
            return false;
        }
        member.decide(new AdvertisingChoice(true, consentAt, Source.IMPORT));
        report.consents++;
        if (consentAt.atOffset(ZoneOffset.UTC).plusYears(RENEWAL_YEARS).toInstant().isBefore(now)) {
            report.remark(Remark.OLD_CONSENT, row);
        }
        return true;
    }
}
