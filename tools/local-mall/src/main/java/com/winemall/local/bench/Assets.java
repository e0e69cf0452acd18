package com.winemall.local.bench;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// Finds the scripts and styles that a user's first visit downloads.
final class Assets {

    private static final String DIRECTORY = "/assets/";
    private static final Pattern IN_DOCUMENT = Pattern.compile("\"/assets/([^\"]+)\"");

    /// What a script imports at once, and the later pages with their English texts, which users
    /// download in the background.
    private static final Pattern IN_SCRIPT =
            Pattern.compile(
                    "(?:(?:from|import)\"|import\\(`(?=\\./(?:laterPages|en-later)))\\./([^\"`]+)");

    private Assets() {}

    static List<String> of(Tab tab, String page) {
        Set<String> found = new LinkedHashSet<>();
        add(tab, inDocument(tab.get(page).text()), found);
        return List.copyOf(found);
    }

    /// The files that a document names itself.
    static List<String> inDocument(String document) {
        return paths(IN_DOCUMENT, document);
    }

    private static List<String> paths(Pattern names, String text) {
        return names.matcher(text).results().map(it -> DIRECTORY + it.group(1)).toList();
    }

    private static void add(Tab tab, List<String> paths, Set<String> found) {
        for (var path : paths) {
            if (found.add(path) && path.endsWith(".js")) {
                add(tab, paths(IN_SCRIPT, tab.get(path).text()), found);
            }
        }
    }
}
