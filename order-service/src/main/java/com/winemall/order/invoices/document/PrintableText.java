package com.winemall.order.invoices.document;

import java.text.Normalizer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;

/// Prepares the texts of one document for a font, and collects the letters that the font lacks.
/// Open HTML to PDF would print each of them as `#`, without throwing an exception.
final class PrintableText {

    static final String BOX = "□";

    /// These have no shape of their own: joiners, marks of direction and selectors of variants.
    private static final Pattern INVISIBLE =
            Pattern.compile(
                    "[\\p{Cf}\\p{InVariationSelectors}\\p{InVariationSelectorsSupplement}]");

    private static final Pattern CONTROLS = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");

    private final IntPredicate isInFont;
    private final Set<String> missing = new LinkedHashSet<>();

    PrintableText(IntPredicate isInFont) {
        this.isInFont = isInFont;
    }

    /// Returns the text on one line, with a box for each letter that the font lacks.
    String of(String text) {
        var visible = CONTROLS.matcher(INVISIBLE.matcher(text).replaceAll("")).replaceAll(" ");
        var printable = new StringBuilder();
        // Some keyboards send an accent, or the parts of a Korean syllable, as separate characters.
        for (int letter :
                Normalizer.normalize(visible, Normalizer.Form.NFC).codePoints().toArray()) {
            // A character for private use means something else in each font.
            if (isInFont.test(letter) && Character.getType(letter) != Character.PRIVATE_USE) {
                printable.appendCodePoint(letter);
            } else {
                printable.append(BOX);
                missing.add(Character.toString(letter));
            }
        }
        return printable.toString();
    }

    /// Returns each letter once, in the order in which they were met.
    List<String> missingLetters() {
        return List.copyOf(missing);
    }
}
