package com.winemall.settings.sections;

import com.winemall.contracts.LocalizedText;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The merchant's own pages, such as About and Delivery.
///
/// @param pages the pages, in menu order
public record ContentPages(List<ContentPage> pages) implements Section {

    public static final ContentPages NONE = new ContentPages(List.of());

    public ContentPages {
        pages = List.copyOf(pages);
    }

    public Optional<ContentPage> find(String slug) {
        return pages.stream().filter(it -> it.slug().equals(slug)).findAny();
    }

    /// A content page of the storefront.
    ///
    /// @param slug the last segment of the page's URL, as in `/pages/about`
    /// @param title the heading and menu label in each language
    /// @param text the Markdown source in each language
    /// @param inFooter true if the footer links to the page; absent if the main menu does
    public record ContentPage(
            String slug, LocalizedText title, LocalizedText text, @Nullable Boolean inFooter) {}
}
