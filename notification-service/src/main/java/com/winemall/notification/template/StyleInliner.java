package com.winemall.notification.template;

import java.util.Locale;
import java.util.ResourceBundle;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Replaces the classes in a template by their styles in `email/styles.properties`.
final class StyleInliner {

    private static final Pattern CLASS = Pattern.compile("class=\"([^\"]*)\"");
    private static final ResourceBundle STYLES =
            ResourceBundle.getBundle("email.styles", Locale.ROOT);

    private StyleInliner() {}

    /// @throws java.util.MissingResourceException if a class has no style
    static String inline(String template) {
        return CLASS.matcher(template)
                .replaceAll(name ->
                        Matcher.quoteReplacement(
                                "style=\"" + STYLES.getString(name.group(1)) + "\""));
    }
}
