package com.winemall.gateway.pages;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.HtmlUtils;
import tools.jackson.databind.JsonNode;

/// What a document tells search engines and messengers, which do not run its scripts.
///
/// @param url of the page, absolute like `picture`
/// @param product a `schema.org/Product`
record Head(
        String title,
        String description,
        String siteName,
        String url,
        String picture,
        @Nullable JsonNode product) {

    /// The head of pages that search engines must not list: those for members and staff, and those
    /// that do not exist.
    static final String UNLISTED =
            "<title>WineMall</title>\n    <meta name=\"robots\" content=\"noindex\" />";

    /// The head that is used while a service does not answer. It has no `noindex`, so that search
    /// engines keep the page.
    static final String PLAIN = "<title>WineMall</title>";

    String html() {
        List<String> tags = new ArrayList<>();
        tags.add("<title>%s – WineMall</title>".formatted(escaped(title)));
        tags.add(meta("name", "description", description));
        tags.add(meta("property", "og:type", product == null ? "website" : "product"));
        tags.add(meta("property", "og:site_name", siteName));
        tags.add(meta("property", "og:title", title));
        tags.add(meta("property", "og:description", description));
        tags.add(meta("property", "og:url", url));
        tags.add(meta("property", "og:image", picture));
        if (product != null) {
            // Escaping `<` keeps a text of the merchant from closing the script element.
            var json = product.toString().replace("<", "\\u003c");
            tags.add("<script type=\"application/ld+json\">" + json + "</script>");
        }
        return String.join("\n    ", tags);
    }

    private static String meta(String attribute, String name, String content) {
        return "<meta %s=\"%s\" content=\"%s\" />".formatted(attribute, name, escaped(content));
    }

    private static String escaped(String text) {
        return HtmlUtils.htmlEscape(text, "UTF-8");
    }
}
