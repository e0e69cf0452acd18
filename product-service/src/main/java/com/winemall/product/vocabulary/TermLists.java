package com.winemall.product.vocabulary;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The built-in lists together with the merchant's own terms. Get them from [TermCache].
public final class TermLists {

    static final TermLists BUILT_IN = new TermLists(List.of());

    private final List<OwnTerm> ownTerms;
    private final Map<TermKind, TermList> lists = new EnumMap<>(TermKind.class);

    TermLists(List<OwnTerm> ownTerms) {
        this.ownTerms = List.copyOf(ownTerms);
        for (var kind : TermKind.values()) {
            lists.put(
                    kind,
                    kind.builtIn()
                            .with(
                                    ownTerms.stream()
                                            .filter(term -> term.kind() == kind)
                                            .map(OwnTerm::term)
                                            .toList()));
        }
    }

    public TermList of(TermKind kind) {
        return Objects.requireNonNull(lists.get(kind));
    }

    List<OwnTerm> ownTerms() {
        return ownTerms;
    }
}
