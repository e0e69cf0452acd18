package com.winemall.order.settings.forms;

import static com.winemall.order.settings.forms.FormValues.NOT_ONE_LINE;
import static com.winemall.order.settings.forms.FormValues.ONE_LINE;
import static com.winemall.order.settings.forms.FormValues.requireCountry;
import static com.winemall.order.settings.forms.FormValues.unlessBlank;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.winemall.contracts.Language;
import com.winemall.settings.language.Languages;
import com.winemall.settings.sections.Branding;
import com.winemall.settings.sections.Merchant;
import com.winemall.settings.sections.Opening;
import com.winemall.settings.sections.SectionBuilder;
import com.winemall.settings.sections.ShopLanguages;
import com.winemall.settings.sections.ShopRegion;
import com.winemall.settings.sections.Vat;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.input.ValidEmailAddress;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.DecimalMax;
import jakarta.validation.constraints.DecimalMin;
import jakarta.validation.constraints.Digits;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.math.BigDecimal;
import java.time.ZoneId;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// The request bodies of the sections that say who sells, where and in which languages.
public final class ShopForms {

    private ShopForms() {}

    /// The setting that opens or closes the shop.
    ///
    /// @param settings the section's single-value settings, by name
    public record OpeningForm(@JsonAnySetter @Schema(hidden = true) Map<String, JsonNode> settings)
            implements SectionForm<Opening> {}

    /// The branding settings to save.
    ///
    /// @param name the shop name
    /// @param logo the logo's image name, from `POST /api/settings/pictures`
    /// @param accent the accent colour in hexadecimal, such as `#7b1e3a`
    /// @param intro the introduction on the home page
    /// @param picture the home page's image name, from `POST /api/settings/pictures`
    /// @param settings the section's single-value settings, by name
    public record BrandingForm(
            @NotBlank @Size(max = 60) @Pattern(regexp = ONE_LINE, message = NOT_ONE_LINE)
                    String name,
            @Nullable @Size(max = 80) String logo,
            @Nullable @Pattern(regexp = "#[0-9a-fA-F]{6}", message = "must be a colour: #7b1e3a")
                    String accent,
            @Nullable @Valid ShortText intro,
            @Nullable @Size(max = 80) String picture,
            @JsonAnySetter @Schema(hidden = true) Map<String, JsonNode> settings)
            implements SectionForm<Branding> {

        @Override
        public void fill(SectionBuilder<Branding> section, Branding before) {
            section.set("name", name.strip())
                    .set("logo", logo)
                    .set("accent", accent == null ? null : accent.toLowerCase(Locale.ROOT))
                    .set("intro", intro == null ? null : intro.text())
                    .set("picture", picture);
        }
    }

    /// The business details to save. The required fields depend on the shop's country.
    ///
    /// @param name the legal business name
    /// @param email the business's contact email address
    /// @param settings the section's single-value settings, by name
    public record MerchantForm(
            @Nullable @Size(max = 100) @Pattern(regexp = ONE_LINE, message = NOT_ONE_LINE)
                    String name,
            @Nullable @ValidEmailAddress String email,
            @JsonAnySetter @Schema(hidden = true) Map<String, JsonNode> settings)
            implements SectionForm<Merchant> {

        public MerchantForm {
            email = unlessBlank(email);
        }

        @Override
        public void fill(SectionBuilder<Merchant> section, Merchant before) {
            section.set("name", unlessBlank(name)).set("email", email);
        }
    }

    /// The regional settings to save.
    ///
    /// @param country the ISO 3166-1 alpha-2 country code
    /// @param zone the IANA time zone, such as `Europe/Paris`
    /// @param currency the ISO 4217 currency code
    /// @param confirmedAmounts the `confirmation` of the currency preview; required to change the
    ///   currency of a shop that has prices or other amounts
    /// @param vatPercent an optional VAT rate to save with the region, as a percentage
    /// @param settings the section's single-value settings, by name
    public record RegionForm(
            @NotNull String country,
            @NotNull String zone,
            @NotNull Currency currency,
            @Nullable String confirmedAmounts,
            @Nullable
                    @DecimalMin("0")
                    @DecimalMax(Vat.PERCENT_MAX)
                    @Digits(integer = 3, fraction = 2)
                    BigDecimal vatPercent,
            @JsonAnySetter @Schema(hidden = true) Map<String, JsonNode> settings)
            implements SectionForm<ShopRegion> {

        @Override
        public void fill(SectionBuilder<ShopRegion> section, ShopRegion before) {
            // Browsers know no zones such as `UTC+9`.
            if (!ZoneId.getAvailableZoneIds().contains(zone) || zone.startsWith("SystemV/")) {
                throw ProblemException.invalid("value.zone", "must be a time zone: Europe/Paris");
            }
            if (currency.getDefaultFractionDigits() < 0) {
                throw ProblemException.invalid(
                        "value.currency", "must be a currency that customers pay with");
            }
            section.set("country", requireCountry("value.country", country))
                    .set("zone", ZoneId.of(zone))
                    .set("currency", currency);
        }
    }

    /// The language settings to save.
    ///
    /// @param offered the languages to offer, default language first
    /// @param settings the section's single-value settings, by name
    public record LanguagesForm(
            @NotNull @Size(min = 1, max = 50) List<@NotNull Language> offered,
            @JsonAnySetter @Schema(hidden = true) Map<String, JsonNode> settings)
            implements SectionForm<ShopLanguages> {

        @Override
        public void fill(SectionBuilder<ShopLanguages> section, ShopLanguages before) {
            if (!Languages.all().containsAll(offered)) {
                throw ProblemException.invalid("value.offered", "must be among " + Languages.all());
            }
            section.set("offered", offered);
        }
    }
}
