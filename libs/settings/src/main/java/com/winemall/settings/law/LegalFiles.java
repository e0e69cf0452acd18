package com.winemall.settings.law;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.settings.installation.LegalDirectory;
import com.winemall.settings.language.Languages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.io.Resource;

/// The versions of a text from before the first one that was published in the console. Each version
/// has a file for each language, such as `terms-2026-12-20.en.txt`. The last one by name is the
/// newest.
public record LegalFiles(NavigableMap<String, LocalizedText> versions) {

    /// @param name the text's name, `terms` or `privacy`
    /// @param directory the directory to read; null for the bundled template
    /// @throws InvalidSettingException if there is no version, or a version lacks its English text
    public static LegalFiles read(String name, @Nullable Path directory) {
        Function<String, Resource> files =
                directory == null
                        ? file -> new ClassPathResource("/legal/" + file, LegalFiles.class)
                        : file -> new FileSystemResource(directory.resolve(file));
        var versions = new TreeMap<String, LocalizedText>();
        for (var version : LegalDirectory.versions(name, directory)) {
            var prefix = name + "-" + version;
            versions.put(version, Languages.text(language -> text(files, prefix, language)));
        }
        if (versions.isEmpty()) {
            throw missing(name + "-….en.txt");
        }
        return new LegalFiles(versions);
    }

    public String current() {
        return versions.lastKey();
    }

    private static String text(Function<String, Resource> files, String prefix, Language language) {
        var name = prefix + "." + language.code() + ".txt";
        var file = files.apply(name);
        if (!file.exists()) {
            if (language.equals(Language.ENGLISH)) {
                throw missing(name);
            }
            return text(files, prefix, Language.ENGLISH);
        }
        try {
            return file.getContentAsString(UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static InvalidSettingException missing(String file) {
        return new InvalidSettingException(
                LegalDirectory.SETTING, "has no " + file, "Add the text, at least in English");
    }
}
