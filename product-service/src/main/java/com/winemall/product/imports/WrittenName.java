package com.winemall.product.imports;

import java.util.regex.Pattern;

/// The name of a wine as other shops write it, such as `Clos du Merle 2021, 1.5L`.
///
/// @param name without a year or a size at its end, and without a year at its start, because the
///   wine's title adds them again
/// @param vintage the only year in the text, or `NV`; otherwise empty
/// @param size as it is written; empty if the text has none
record WrittenName(String name, String vintage, String size) {

    /// Earlier years are nearly always part of a brand, such as 1865.
    private static final Pattern VINTAGE =
            Pattern.compile("(?<![\\p{L}\\d/.])(19[4-9]\\d|20[0-3]\\d|NV)(?![\\p{L}\\d/])");

    private static final Pattern SIZE =
            Pattern.compile(
                    "(?iu)(?<![\\p{L}\\d.,])((?:\\d{1,2} ?[x×] ?)?\\d{1,5}(?:[.,]\\d{1,3})? ?(?:ml|㎖|cl|l)|(?<=\\s)(?:(?:double )?magnum|매그넘))(?![\\p{L}\\d])");
    private static final Pattern GAP = Pattern.compile("[\\s,()\\[\\]–-]*");
    private static final Pattern GAP_AT_END = Pattern.compile("[\\s,(\\[–-]+$");
    private static final Pattern GAP_AT_START = Pattern.compile("^[\\s,)\\]–-]+");

    static WrittenName of(String text) {
        var vintage = only(VINTAGE, text);
        var size = only(SIZE, text);
        // The size may stand before or after the year.
        var name = without(without(without(text, size), vintage), size);
        if (!vintage.isEmpty() && name.startsWith(vintage + " ")) {
            name = GAP_AT_START.matcher(name.substring(vintage.length())).replaceFirst("");
        }
        return new WrittenName(name.isEmpty() ? text : name, vintage, size);
    }

    private static String only(Pattern pattern, String text) {
        var found = pattern.matcher(text).results().map(it -> it.group(1)).toList();
        return found.size() == 1 ? found.getFirst() : "";
    }

    private static String without(String text, String end) {
        int start = end.isEmpty() ? -1 : text.lastIndexOf(end);
        return start > 0 && GAP.matcher(text.substring(start + end.length())).matches()
                ? GAP_AT_END.matcher(text.substring(0, start)).replaceFirst("")
                : text;
    }
}
