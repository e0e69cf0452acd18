package com.winemall.order.settings.forms;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.winemall.settings.sections.ContentPages;
import com.winemall.settings.sections.ContentPages.ContentPage;
import com.winemall.settings.sections.SectionBuilder;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.input.TextForm;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// The content pages to publish.
///
/// @param pages all pages, in menu order; omitted pages are removed
/// @param settings the section's single-value settings, by name
public record ContentForm(
        @NotNull @Size(max = 8) List<@NotNull @Valid ContentPageForm> pages,
        @JsonAnySetter @Schema(hidden = true) Map<String, JsonNode> settings)
        implements SectionForm<ContentPages> {

    @Override
    public void fill(SectionBuilder<ContentPages> section, ContentPages before) {
        if (pages.stream().map(ContentPageForm::slug).distinct().count() < pages.size()) {
            throw ProblemException.invalid("value.pages", "must have unique slugs");
        }
        section.set("pages", pages.stream().map(it -> it.page(before)).toList());
    }

    /// A content page to publish.
    ///
    /// @param slug the last segment of the page's URL, as in `/pages/about`
    /// @param title the heading and menu label
    /// @param text the page's content
    /// @param inFooter whether the footer links to the page instead of the main menu; if omitted, a
    ///   published page stays where it is
    record ContentPageForm(
            @NotNull
                    @Size(max = 40)
                    @Pattern(
                            regexp = "[a-z0-9-]+",
                            message = "must have only lower-case letters, digits and hyphens")
                    String slug,
            @NotNull @Valid MenuLabel title,
            @NotNull @Valid MarkdownText text,
            @Nullable Boolean inFooter) {

        ContentPage page(ContentPages before) {
            boolean isInFooter =
                    inFooter == null
                            ? before.find(slug).map(ContentPage::inFooter).orElse(false)
                            : inFooter;
            return new ContentPage(slug, title.text(), text.text(), isInFooter ? true : null);
        }
    }

    /// A menu label, by language.
    ///
    /// @param ko the Korean text
    /// @param en the English text
    /// @param others the text in other languages, by language code
    record MenuLabel(
            @Nullable @Size(max = 40) String ko,
            @Nullable @Size(max = 40) String en,
            @JsonAnySetter @Schema(hidden = true) Map<String, @Size(max = 40) String> others)
            implements TextForm {}

    /// Markdown, by language. HTML is displayed as text.
    ///
    /// @param ko the Korean text
    /// @param en the English text
    /// @param others the text in other languages, by language code
    record MarkdownText(
            @Nullable @Size(max = 10_000) String ko,
            @Nullable @Size(max = 10_000) String en,
            @JsonAnySetter @Schema(hidden = true) Map<String, @Size(max = 10_000) String> others)
            implements TextForm {}
}
