package com.winemall.gateway.frontend;

import com.winemall.contracts.Language;
import com.winemall.settings.sections.Branding;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.HtmlUtils;
import tools.jackson.databind.JsonNode;

/// Metadata for search engines and link previews, which do not run the page's scripts.
///
/// @param picture an absolute URL
/// @param product a `schema.org/Product`
record HtmlHead(
        String title,
        String description,
        Branding branding,
        PageAddress address,
        String picture,
        @Nullable JsonNode product) {

    private static final String TALLY_MARKS =
            "data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' viewBox='0 -4 24 24'%3E"
                    + "%3Cpath fill='none' stroke='%23COLOUR' stroke-width='2.5'"
                    + " d='M4 1v14M9 1v14M14 1v14M19 1v14M0 12 23 4'/%3E%3C/svg%3E";

    /// This green can be seen on both light and dark tabs.
    private static final String ICON_GREEN = "#388065";

    /// The head of pages that search engines must not list: those for users and staff, and those
    /// that do not exist.
    static String unlisted(Branding branding) {
        return plain(branding) + "\n    " + meta("name", "robots", "noindex");
    }

    /// The fallback head while a service is unavailable. It omits `noindex`, so the page stays
    /// indexed.
    static String plain(Branding branding) {
        return titleAndIcon(branding.name(), branding);
    }

    /// @param languages the shop's languages. If there are several, each gets an alternate link
    String html(List<Language> languages) {
        List<String> tags = new ArrayList<>();
        tags.add(titleAndIcon(title + " – " + branding.name(), branding));
        tags.add(meta("name", "description", description));
        tags.add(meta("property", "og:type", product == null ? "website" : "product"));
        tags.add(meta("property", "og:site_name", branding.name()));
        tags.add(meta("property", "og:title", title));
        tags.add(meta("property", "og:description", description));
        tags.add(meta("property", "og:url", address.url()));
        tags.add(meta("property", "og:image", picture));
        if (languages.size() > 1) {
            tags.add(alternate("x-default", address.in(null)));
            languages.forEach(it -> tags.add(alternate(it.code(), address.in(it))));
        }
        if (product != null) {
            // Escaping `<` stops merchant content from closing the script element (XSS).
            var json = product.toString().replace("<", "\\u003c");
            tags.add("<script type=\"application/ld+json\">" + json + "</script>");
        }
        return String.join("\n    ", tags);
    }

    /// The icon is the logo. A shop without a logo gets tally marks in its colour.
    private static String titleAndIcon(String title, Branding branding) {
        var logo = branding.logoPath();
        var icon =
                logo != null
                        ? logo
                        : TALLY_MARKS.replace("COLOUR", iconColour(branding).substring(1));
        return "<title>%s</title>\n    <link rel=\"icon\" href=\"%s\" />"
                .formatted(escaped(title), icon);
    }

    private static String iconColour(Branding branding) {
        return Objects.requireNonNullElse(branding.accent(), ICON_GREEN);
    }

    private static String alternate(String code, PageAddress address) {
        return "<link rel=\"alternate\" hreflang=\"%s\" href=\"%s\" />"
                .formatted(code, escaped(address.url()));
    }

    private static String meta(String attribute, String name, String content) {
        return "<meta %s=\"%s\" content=\"%s\" />".formatted(attribute, name, escaped(content));
    }

    private static String escaped(String text) {
        return HtmlUtils.htmlEscape(text, "UTF-8");
    }
}
