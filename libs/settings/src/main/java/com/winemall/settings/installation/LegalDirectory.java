package com.winemall.settings.installation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The versions of the legal texts that were not published in the console. The gateway serves them,
/// and order-service accepts orders under them.
public final class LegalDirectory {

    public static final String SETTING = "winemall.shop.texts";
    private static final String TEMPLATE = "template";

    private LegalDirectory() {}

    /// Returns the versions in alphabetical order. The last one is in force, unless the merchant
    /// has published one in the console.
    ///
    /// @param name the document name: `terms` or `privacy`
    /// @param directory the directory of the legal texts; null for the bundled template
    /// @throws InvalidSettingException if the directory cannot be read
    public static List<String> versions(String name, @Nullable Path directory) {
        if (directory == null) {
            return List.of(TEMPLATE);
        }
        var pattern =
                Pattern.compile(name + "-([0-9A-Za-z.-]{1,40})\\.[a-z]{2,3}(?:-[A-Z]{2})?\\.txt");
        try (var files = Files.list(directory)) {
            return files.map(file -> pattern.matcher(file.getFileName().toString()))
                    .filter(Matcher::matches)
                    .map(file -> file.group(1))
                    .distinct()
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new InvalidSettingException(SETTING, "cannot be read: " + e, "Name a directory");
        }
    }
}
