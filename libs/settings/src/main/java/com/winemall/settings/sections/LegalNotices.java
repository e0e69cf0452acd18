package com.winemall.settings.sections;

import com.winemall.contracts.LocalizedText;
import com.winemall.settings.law.ConsumerLaw;
import com.winemall.settings.law.PrescribedNotice;
import java.util.List;

/// The official versions of prescribed notices, as the merchant has supplied them.
///
/// @param supplied the notices, at most one of each kind
public record LegalNotices(List<LegalNotice> supplied) implements Section {

    public static final LegalNotices NONE = new LegalNotices(List.of());

    public LegalNotices {
        supplied = List.copyOf(supplied);
    }

    /// Returns the notices that customers see. Those of another country's law are left out.
    public List<LegalNotice> applicableUnder(ConsumerLaw law) {
        return supplied.stream().filter(it -> it.kind().appliesUnder(law)).toList();
    }

    /// Returns the notices that the law prescribes and the merchant has not supplied.
    public List<PrescribedNotice> missingUnder(ConsumerLaw law) {
        return law.prescribedNotices().stream()
                .filter(kind -> supplied.stream().noneMatch(it -> it.kind() == kind))
                .toList();
    }

    /// The official version of a prescribed notice.
    ///
    /// @param kind the notice
    /// @param content the text in each language or, for artwork, the image's file name
    public record LegalNotice(PrescribedNotice kind, LocalizedText content) {}
}
