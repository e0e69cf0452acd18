package com.winemall.product.imports.columns;

import com.winemall.product.imports.text.PhraseMatcher;
import com.winemall.product.imports.text.Places;
import com.winemall.product.imports.text.WordLists;
import com.winemall.product.wine.WineType;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What the words of a text say about the type of a wine.
///
/// @param kinds the keys of the lines in `types.txt` that have its words
record TypeWords(Set<String> kinds) {

    /// A style comes before a colour, so that `Red - Fortified` is fortified.
    static final List<WineType> PRECEDENCE =
            List.of(
                    WineType.FORTIFIED,
                    WineType.SPARKLING,
                    WineType.DESSERT,
                    WineType.ROSE,
                    WineType.WHITE,
                    WineType.RED);

    static final Set<WineType> COLOURS = Set.of(WineType.ROSE, WineType.WHITE, WineType.RED);

    private static final String WINE = "WINE";
    private static final String OTHER = "OTHER";
    private static final PhraseMatcher PHRASES = phrases();

    static TypeWords of(String text) {
        return new TypeWords(PHRASES.in(text));
    }

    /// Returns the answer to the question what the text means. A colour counts only if all other
    /// words are known or one of them says wine, because rum is white, too.
    ///
    /// @param isMain whether the text is from the main column of types. In the others, unknown
    ///   words usually describe the taste
    /// @return null if the merchant has to decide
    @Nullable String meaning(boolean isMain) {
        var types = types();
        if (kinds.contains(OTHER)) {
            return types.isEmpty() && !kinds.contains(WINE) ? Question.SKIP : null;
        }
        if (kinds.contains(PhraseMatcher.UNKNOWN) && (types.isEmpty() || !kinds.contains(WINE))) {
            return isMain ? null : Question.NONE;
        }
        if (isUnclear() && COLOURS.containsAll(types)) {
            return null;
        }
        boolean isMixedShelf =
                types.size() > 1 && (kinds.contains("AND") || COLOURS.containsAll(types));
        return types.isEmpty() || isMixedShelf ? Question.NONE : types.getFirst().name();
    }

    List<WineType> types() {
        return PRECEDENCE.stream().filter(it -> kinds.contains(it.name())).toList();
    }

    /// Whether the text names one type, and has no unknown word.
    boolean isType() {
        return !types().isEmpty()
                && !kinds.contains(PhraseMatcher.UNKNOWN)
                && types().getFirst().name().equals(meaning(true));
    }

    /// Whether the text names a type that is no colour, as `Champagne` does.
    boolean namesStyle() {
        return !COLOURS.containsAll(types());
    }

    boolean isUnclear() {
        return kinds.contains("UNCLEAR");
    }

    boolean namesOtherGoods() {
        return kinds.contains(OTHER);
    }

    /// Places are known words, unless they would hide a word such as that in `Crémant d'Alsace`.
    private static PhraseMatcher phrases() {
        var lists = WordLists.read("types");
        var listed = new PhraseMatcher(lists);
        var ignored = Set.of(PhraseMatcher.UNKNOWN, "NEUTRAL", "AND");
        lists.put(
                "PLACE", Places.names().filter(it -> ignored.containsAll(listed.in(it))).toList());
        return new PhraseMatcher(lists);
    }
}
