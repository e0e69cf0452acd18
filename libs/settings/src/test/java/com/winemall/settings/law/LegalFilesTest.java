package com.winemall.settings.law;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.settings.installation.InvalidSettingException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LegalFilesTest {

    @TempDir private Path directory;

    @Test
    void the_last_version_is_in_force_and_earlier_ones_stay_readable() throws IOException {
        write("terms-2026-03-01.ko.txt", "terms-2026-03-01.en.txt");
        write("terms-2026-12-20.ko.txt", "terms-2026-12-20.en.txt");
        write("privacy-2027-01-01.ko.txt", "notes.txt");

        var terms = LegalFiles.read("terms", directory);

        assertThat(terms.current()).isEqualTo("2026-12-20");
        assertThat(terms.versions()).containsOnlyKeys("2026-03-01", "2026-12-20");
        var earlier = terms.versions().get("2026-03-01");
        assertThat(earlier.en()).isEqualTo("terms-2026-03-01.en.txt");
        assertThat(earlier.ko()).isEqualTo("terms-2026-03-01.ko.txt");
    }

    @Test
    void the_english_text_stands_in_for_a_missing_translation() throws IOException {
        write("terms-1.en.txt");

        var text = LegalFiles.read("terms", directory).versions().get("1");

        assertThat(text.byCode()).containsEntry("ko", "terms-1.en.txt");
    }

    @Test
    void a_missing_english_text_is_named() throws IOException {
        write("privacy-2027-01-01.ko.txt");

        assertThatThrownBy(() -> LegalFiles.read("terms", directory))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessage("winemall.shop.texts has no terms-….en.txt");
        assertThatThrownBy(() -> LegalFiles.read("privacy", directory))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessage("winemall.shop.texts has no privacy-2027-01-01.en.txt");
    }

    /// Each file contains its name.
    private void write(String... names) throws IOException {
        for (var name : names) {
            Files.writeString(directory.resolve(name), name);
        }
    }
}
