package com.winemall.settings.sections;

import org.jspecify.annotations.Nullable;

/// The current legal texts. For a text never published in the console, the shop serves the file in
/// `winemall.shop.texts` or a template.
///
/// @param terms the terms of sale; absent if never published
/// @param privacy the privacy policy; absent if never published
public record LegalTexts(@Nullable LegalText terms, @Nullable LegalText privacy)
        implements Section {

    public static final LegalTexts UNPUBLISHED = new LegalTexts(null, null);
}
