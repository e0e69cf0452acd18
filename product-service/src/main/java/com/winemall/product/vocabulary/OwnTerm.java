package com.winemall.product.vocabulary;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.winemall.contracts.LocalizedText;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A custom vocabulary term. It overrides any built-in term with the same English name.
///
/// @param id the term ID
/// @param kind the term type
/// @param name the name in each language
/// @param others the aliases accepted in input and search
/// @param under the parent term, such as the enclosing region or a grape's canonical name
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
