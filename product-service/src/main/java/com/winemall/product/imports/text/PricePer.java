package com.winemall.product.imports.text;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What a price is for. A cell may say so itself, as in `9.99 per bottle` or `54 € / carton`.
public enum PricePer {
    BOTTLE("bottle|btl|bt|bouteille|flasche|flaschenpreis|fl|bottiglia|botella|garrafa|fles|병"),
    /// The case that a row names, or else one bottle.
    CASE("case|cs|carton|caisse|karton|kiste|cassa|caja|caixa|doos|박스");

    private final Pattern word;
    private final Pattern note;

    PricePer(String words) {
        this.word = Pattern.compile("(?iu)(?<!\\p{L})(?:" + words + ")(?!\\p{L})");
        this.note = Pattern.compile("(?:/|per|pro|je|par|por|la|le|a)(?:" + words + ")\\.?$");
    }

    public static List<PricePer> namedIn(String title) {
        return Stream.of(values()).filter(it -> it.word.matcher(title).find()).toList();
    }

    public static Optional<PricePer> statedIn(String price) {
        var plain = NumberParser.plain(price);
        return Stream.of(values()).filter(it -> it.note.matcher(plain).find()).findFirst();
    }

    /// @param plain a price after [NumberParser#plain]
    public static String withoutNote(String plain) {
        return statedIn(plain).map(it -> it.note.matcher(plain).replaceFirst("")).orElse(plain);
    }
}
