package com.winemall.settings.sections;

import com.winemall.contracts.Language;
import java.util.List;

/// The language settings.
///
/// @param offered the offered languages, primary language first; empty to use the defaults for the
///   shop's country
public record ShopLanguages(List<Language> offered) implements Section {

    public ShopLanguages {
        offered = offered.stream().distinct().toList();
    }
}
