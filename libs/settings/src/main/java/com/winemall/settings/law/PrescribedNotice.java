package com.winemall.settings.law;

import com.winemall.contracts.LocalizedText;
import com.winemall.settings.language.Messages;
import org.jspecify.annotations.Nullable;

/// A notice whose wording or artwork the law prescribes. The shop includes neither: the merchant
/// supplies the official version as one of the `LegalNotices`.
///
/// A bundled notice that became outdated would look compliant and not be.
public enum PrescribedNotice {
    /// The EU's harmonised notice on the legal guarantee of conformity, since 27 September 2026
    /// (Directive 2011/83, articles 6(1)(l) and 22a; Implementing Regulation 2025/1960, annex I).
    /// The Commission's practical guidelines of April 2026, section 2.3, let it open on the first
    /// click.
    LEGAL_GUARANTEE(Display.EXPANDABLE),

    /// France's banner on the ban on selling alcohol to minors, across the full width of the home
    /// and payment pages (Public Health Code, article L3342-4; order of 17 October 2016, annexes 4
    /// and 6).
    SALE_TO_MINORS(Display.BANNER),

    /// Korea's health warning, which alcohol advertising must carry (National Health Promotion Act,
    /// articles 8 and 8-2). The Ministry of Health and Welfare publishes its wording.
    HEALTH_WARNING(Display.TEXT);

    private static final Messages TEXTS = Messages.named("prescribed-notices");

    private final Display display;

    PrescribedNotice(Display display) {
        this.display = display;
    }

    public Display display() {
        return display;
    }

    public boolean appliesUnder(ConsumerLaw law) {
        return switch (this) {
            case LEGAL_GUARANTEE -> law.isInEuropeanUnion();
            case SALE_TO_MINORS -> law.country().equals("FR");
            case HEALTH_WARNING -> law.isKorean();
        };
    }

    /// Returns the label that customers see, which is also the artwork's text alternative.
    public LocalizedText title() {
        return TEXTS.inAllLanguages(name() + ".title");
    }

    /// Returns the URL of the authority's page that the artwork refers to; null if there is none.
    public @Nullable LocalizedText link() {
        var key = name() + ".link";
        return TEXTS.has(key) ? TEXTS.inAllLanguages(key) : null;
    }

    /// Where and how customers see a notice.
    public enum Display {
        /// A text at the bottom of each page and email.
        TEXT,
        /// Artwork across the bottom of each page.
        BANNER,
        /// Artwork that its title opens, on each page and next to the terms of sale. It is attached
        /// to the order confirmation.
        EXPANDABLE
    }
}
