package com.winemall.settings;

import org.jspecify.annotations.Nullable;

/// The texts in force. One that is null was never published in the console, and the gateway then
/// serves its own: the files in `winemall.shop.texts`, or a template.
public record LegalTexts(@Nullable LegalText terms, @Nullable LegalText privacy)
        implements Section {}
