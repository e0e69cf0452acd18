package com.winemall.gateway.frontend;

import com.winemall.contracts.Language;
import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.Nullable;

/// The URL of a requested page.
///
/// @param origin the scheme, host and port
/// @param page a path of `paths.json`, such as `/orders/{id}`
/// @param id the value of the path variable; empty if there is none
/// @param language the language in the URL, as in `?lang=fr`, if the shop offers it

@RecordBuilder
record PageAddress(String origin, String page, String id, @Nullable Language language)
        implements PageAddressBuilder.With {

    PageAddress in(@Nullable Language other) {
        return withLanguage(other);
    }

    String url() {
        return resolve(page.replace("{id}", id)) + (language == null ? "" : "?lang=" + language);
    }

    String resolve(String path) {
        return origin + path;
    }
}
