package com.winemall.contracts;

import org.jspecify.annotations.Nullable;

/// Names a wine by its title: producer, name, vintage, and the size unless it is one bottle of 750
/// ml. product-service writes the titles, and the other services only pass them on.
public interface Titled {

    /// The title with the words of the label.
    String name();

    /// The title for Korean readers. It is absent in what an earlier version has written.
    @Nullable String nameKo();

    default LocalizedText title() {
        return LocalizedText.of(name(), nameKo());
    }
}
