package com.winemall.order.settings.forms;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.winemall.settings.law.PrescribedNotice;
import com.winemall.settings.sections.AgeRule;
import com.winemall.settings.sections.LegalNotices;
import com.winemall.settings.sections.LegalNotices.LegalNotice;
import com.winemall.settings.sections.LegalText;
import com.winemall.settings.sections.SectionBuilder;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.input.TextForm;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// The request bodies of the sections on age verification, legal texts and prescribed notices.
public final class LegalForms {

    private LegalForms() {}

    /// The age verification settings to save.
    ///
    /// @param settings the section's single-value settings, by name
    public record AgeForm(@JsonAnySetter @Schema(hidden = true) Map<String, JsonNode> settings)
            implements SectionForm<AgeRule> {}

    /// A legal text, by language. Blank lines separate paragraphs, and a line starting with `# ` is
    /// a heading.
    ///
    /// @param ko the Korean text
    /// @param en the English text
    /// @param others the text in other languages, by language code
    public record LegalTextForm(
            @Nullable @Size(max = 40_000) String ko,
            @Nullable @Size(max = 60_000) String en,
            @JsonAnySetter @Schema(hidden = true) Map<String, @Size(max = 60_000) String> others)
            implements TextForm {

        /// Returns the next version, or the last one if the wording is the same.
        ///
        /// @param mayHaveLostOne whether the database may have lost a version of today. Emails and
        ///   caches still know its name, so the new name also gets the time of day.
        public LegalText after(
                @Nullable LegalText last, LocalDateTime now, boolean mayHaveLostOne) {
            var text = text();
            if (last != null && last.text().equals(text)) {
                return last;
            }
            var earlier =
                    last == null
                            ? List.<String>of()
                            : Stream.concat(
                                            Stream.of(last.version()),
                                            last.earlierVersions().stream())
                                    .toList();
            var today = now.toLocalDate();
            long number = earlier.stream().filter(it -> it.startsWith(today + ".")).count() + 1;
            var time = mayHaveLostOne ? now.format(DateTimeFormatter.ofPattern("-HHmmss")) : "";
            return new LegalText(today + "." + number + time, earlier, text);
        }
    }

    /// The prescribed notices to publish.
    ///
    /// @param supplied all notices; omitted notices are removed
    /// @param settings the section's single-value settings, by name
    public record NoticesForm(
            @NotNull @Size(max = 10) List<@NotNull @Valid LegalNoticeForm> supplied,
            @JsonAnySetter @Schema(hidden = true) Map<String, JsonNode> settings)
            implements SectionForm<LegalNotices> {

        @Override
        public void fill(SectionBuilder<LegalNotices> section, LegalNotices before) {
            if (supplied.stream().map(LegalNoticeForm::kind).distinct().count() < supplied.size()) {
                throw ProblemException.invalid("value.supplied", "must have each kind only once");
            }
            section.set("supplied", supplied.stream().map(LegalNoticeForm::notice).toList());
        }
    }

    /// The official version of a prescribed notice.
    ///
    /// @param kind the notice
    /// @param content the text or, for artwork, the image name from `POST /api/settings/pictures`
    record LegalNoticeForm(@NotNull PrescribedNotice kind, @NotNull @Valid ShortText content) {

        LegalNotice notice() {
            return new LegalNotice(kind, content.text());
        }
    }
}
