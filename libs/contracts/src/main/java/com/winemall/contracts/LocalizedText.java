package com.winemall.contracts;

import org.jspecify.annotations.Nullable;

/// A text of the merchant in the languages of the shop.
public record LocalizedText(String ko, String en) {

    /// @param ko if null, Korean readers get the other text
    public static LocalizedText of(String text, @Nullable String ko) {
        return new LocalizedText(ko == null ? text : ko, text);
    }
}
