package com.winemall.product.catalogue;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An entry of a [TermList], such as a region or a grape, in the languages of the shop.
///
/// @param others further names and spellings, by which it is entered and found
/// @param under the English name of the term that it belongs to; see [TermList.Nesting]
record Term(
        String en, String ko, @JsonIgnore List<String> others, @JsonIgnore @Nullable String under) {

    /// A name that is shown, and is not in a list.
    static Term unlisted(String en, String ko) {
        return new Term(en, ko, List.of(), null);
    }

    /// The former Korean name stays known, because wines may have been entered with it.
    Term replacedBy(Term next) {
        return new Term(
                next.en,
                next.ko,
                Stream.of(next.others, others, List.of(ko)).flatMap(List::stream).toList(),
                next.under == null ? under : next.under);
    }
}
