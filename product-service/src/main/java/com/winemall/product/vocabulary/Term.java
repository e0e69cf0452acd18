package com.winemall.product.vocabulary;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.settings.language.Languages;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A vocabulary term, such as a region or grape variety, in the shop's languages.
///
/// @param name the name in each language
/// @param others the aliases accepted in input and search
/// @param under the English name of the parent term; see [TermList.Nesting]
public record Term(
        @JsonIgnore LocalizedText name,
        @JsonIgnore List<String> others,
        @JsonIgnore @Nullable String under)
        implements Named {

    /// A name that is shown, and is not in a list.
    static Term unlisted(Function<Language, String> name) {
        return new Term(Languages.text(name), List.of(), null);
    }

    /// The former names stay known, because wines may have been entered with them. A language that
    /// the next term lacks keeps its name.
    Term replacedBy(Term next) {
        return new Term(
                Languages.text(it -> Objects.requireNonNullElse(next.name.find(it), name.in(it))),
                Stream.of(next.others, others, mainNames().toList()).flatMap(List::stream).toList(),
                next.under == null ? under : next.under);
    }
}
