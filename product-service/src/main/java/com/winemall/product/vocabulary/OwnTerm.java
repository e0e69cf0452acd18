package com.winemall.product.vocabulary;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.winemall.contracts.LocalizedText;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A term that the merchant has added. If a built-in term has the same English name, this one
/// replaces it.
///
/// @param others further names and spellings, by which it is entered and found
/// @param under the larger region that a region lies in, or the usual name of a grape for which
///   this is a synonym
record OwnTerm(
        UUID id,
        TermKind kind,
        @JsonIgnore LocalizedText name,
        List<String> others,
        @Nullable String under)
        implements Named {

    Term term() {
        return new Term(name, others, under);
    }
}
