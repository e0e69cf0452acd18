package com.winemall.local.bench;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// The scripts and styles that a browser downloads.
///
/// @param first those that every page needs
/// @param later the later pages with their English texts
record Assets(List<String> first, List<String> later) {

    private static final String DIRECTORY = "/assets/";
    private static final Pattern IN_DOCUMENT = Pattern.compile("\"/assets/([^\"]+)\"");

    private static final Pattern IMPORTED_AT_ONCE =
            Pattern.compile("(?:from|import)\"(?:\\.|/assets)/([^\"]+)\"");
    private static final Pattern IMPORTED_LATER =
            Pattern.compile("import\\(\"(?:\\.|/assets)/((?:laterPages|en-later)[^\"]+)\"");

    static Assets of(Tab tab, String page) {
        Set<String> found = new LinkedHashSet<>();
        add(tab, IN_DOCUMENT, tab.get(page).text(), found);
        var first = List.copyOf(found);
        first.forEach(path -> add(tab, IMPORTED_LATER, tab.get(path).text(), found));
        return new Assets(first, found.stream().skip(first.size()).toList());
    }

    private static void add(Tab tab, Pattern names, String text, Set<String> found) {
        for (var name : names.matcher(text).results().toList()) {
            var path = DIRECTORY + name.group(1);
            if (found.add(path) && path.endsWith(".js")) {
                add(tab, IMPORTED_AT_ONCE, tab.get(path).text(), found);
            }
        }
    }
}
