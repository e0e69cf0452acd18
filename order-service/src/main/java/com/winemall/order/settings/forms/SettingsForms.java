package com.winemall.order.settings.forms;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.winemall.contracts.Language;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.orders.payments.PaymentMethodForm;
import com.winemall.settings.language.Languages;
import com.winemall.settings.law.PrescribedNotice;
import com.winemall.settings.payment.BankAccount;
import com.winemall.settings.sections.AgeRule;
import com.winemall.settings.sections.Branding;
import com.winemall.settings.sections.ContentPages;
import com.winemall.settings.sections.ContentPages.ContentPage;
import com.winemall.settings.sections.CustomerLimits;
import com.winemall.settings.sections.DeliveryOffer;
import com.winemall.settings.sections.Invoicing;
import com.winemall.settings.sections.LegalNotices;
import com.winemall.settings.sections.LegalNotices.LegalNotice;
import com.winemall.settings.sections.LegalText;
import com.winemall.settings.sections.Merchant;
import com.winemall.settings.sections.Opening;
import com.winemall.settings.sections.PaymentMethods;
import com.winemall.settings.sections.PickupOffer;
import com.winemall.settings.sections.PickupOffer.PickupStore;
import com.winemall.settings.sections.SectionBuilder;
import com.winemall.settings.sections.ShopLanguages;
import com.winemall.settings.sections.ShopRegion;
import com.winemall.settings.sections.TimesToPay;
import com.winemall.settings.sections.Vat;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.input.TextForm;
import com.winemall.starter.web.input.ValidEmailAddress;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.DecimalMax;
import jakarta.validation.constraints.DecimalMin;
import jakarta.validation.constraints.Digits;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// The request bodies of the sections. A setting with a single value is not listed here: each
/// [SectionForm] takes it from the [Setting] in its section.
public final class SettingsForms {

    /// These texts also appear in the headers of emails.
    private static final String ONE_LINE = "[^\\x00-\\x1f]*";

    private static final String NOT_ONE_LINE = "must be one line";

    private SettingsForms() {}

    /// An update to one settings section, with optimistic locking.
    ///
    /// @param basedOn the settings version that the client last read
    /// @param value the complete new contents of the section
    public record Edit<T>(@Min(0) long basedOn, @NotNull @Valid T value) {}

    /// The setting that opens or closes the shop.
    ///
    /// @param settings the section's single-value settings, by name
    public record OpeningForm(@JsonAnySetter @Schema(hidden = true) Map<String, JsonNode> settings)
            implements SectionForm<Opening> {}

    /// The VAT settings to save.
    ///
    /// @param changes the rates with a start date; omit to keep the saved ones
    /// @param settings the section's single-value settings, by name
    public record VatForm(
            @Nullable @Size(max = VatRateChangeForm.COUNT_MAX)
                    List<@NotNull @Valid VatRateChangeForm> changes,
            @JsonAnySetter @Schema(hidden = true) Map<String, JsonNode> settings)
            implements SectionForm<Vat> {

        @Override
        public void fill(SectionBuilder<Vat> section, Vat before) {
            section.set(
                    "changes",
                    changes == null
                            ? VatRateChangeForm.savedChanges(
                                    "value.percent",
                                    section.build().percent(),
                                    before.percent(),
                                    before.changes())
                            : VatRateChangeForm.changes("value.changes", changes));
        }
    }

    /// The invoicing settings to save.
    ///
    /// @param closingText the text printed at the end of each invoice
    /// @param settings the section's single-value settings, by name
    public record InvoicingForm(
            @Nullable @Valid ShortText closingText,
            @JsonAnySetter @Schema(hidden = true) Map<String, JsonNode> settings)
            implements SectionForm<Invoicing> {

        @Override
        public void fill(SectionBuilder<Invoicing> section, Invoicing before) {
            section.set("closingText", closingText == null ? null : closingText.text());
        }
    }

    /// The payment windows to save.
    ///
    /// @param settings the section's single-value settings, by name
    public record TimesToPayForm(
            @JsonAnySetter @Schema(hidden = true) Map<String, JsonNode> settings)
            implements SectionForm<TimesToPay> {}

    /// The limits on unpaid orders and backorders to save.
    ///
    /// @param settings the section's single-value settings, by name
    public record LimitsForm(@JsonAnySetter @Schema(hidden = true) Map<String, JsonNode> settings)
            implements SectionForm<CustomerLimits> {}

    /// The age verification settings to save.
    ///
    /// @param settings the section's single-value settings, by name
    public record AgeForm(@JsonAnySetter @Schema(hidden = true) Map<String, JsonNode> settings)
            implements SectionForm<AgeRule> {}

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

    /// The delivery settings to save.
    ///
    /// @param countries the ISO 3166-1 alpha-2 codes of the destination countries; empty for all
    ///   countries
    /// @param zones the delivery zones, which override the flat cost, the free delivery threshold
    ///   and `countries`
    /// @param settings the section's single-value settings, by name
    public record DeliveryForm(
            @NotNull @Size(max = 250) List<@NotNull String> countries,
            @Nullable @Size(max = 30) List<@NotNull @Valid ZoneForm> zones,
            @JsonAnySetter @Schema(hidden = true) Map<String, JsonNode> settings)
            implements SectionForm<DeliveryOffer> {

        @Override
        public void fill(SectionBuilder<DeliveryOffer> section, DeliveryOffer before) {
            var codes = countries.stream().map(it -> requireCountry("value.countries", it));
            section.set("countries", codes.distinct().sorted().toList())
                    .set("zones", zones == null ? List.of() : ZoneForm.zones(zones));
        }
    }

    /// The pick-up settings to save.
    ///
    /// @param stores all pick-up locations; omitted stores are removed
    /// @param settings the section's single-value settings, by name
    public record PickupForm(
            @NotNull @Size(max = 30) List<@NotNull @Valid StoreForm> stores,
            @JsonAnySetter @Schema(hidden = true) Map<String, JsonNode> settings)
            implements SectionForm<PickupOffer> {

        @Override
        public void fill(SectionBuilder<PickupOffer> section, PickupOffer before) {
            var next = stores.stream().map(StoreForm::store).toList();
            section.set("stores", next).set("removedStores", before.storesMissingFrom(next));
        }
    }

    /// A pick-up location to save.
    ///
    /// @param id the store ID; generated by the client for a new store
    /// @param name the store name
    /// @param address the store address
    /// @param hours the opening hours
    /// @param licence the store's alcohol licence number
    /// @param closed whether the store is closed to new orders
    record StoreForm(
            @NotNull UUID id,
            @NotNull @Valid ShortText name,
            @NotNull @Valid ShortText address,
            @NotNull @Valid ShortText hours,
            @NotNull @Size(max = 60) String licence,
            boolean closed) {

        PickupStore store() {
            return new PickupStore(
                    id, name.text(), address.text(), hours.text(), licence.strip(), closed);
        }
    }

    /// The payment method settings to save.
    ///
    /// @param offered the payment methods to offer
    /// @param onlineMethods the methods to offer through Stripe: `CARD` (with wallets), `PAYPAL`,
    ///   `KLARNA`, `IDEAL`, `BANCONTACT`, `EPS` or `TWINT`; omit to keep the current ones
    /// @param account the bank account for transfers; omit to keep the current one
    /// @param settings the section's single-value settings, by name
    public record PaymentMethodsForm(
            @NotNull @Size(min = 1) List<@NotNull @Valid PaymentMethodForm> offered,
            @Nullable @Size(min = 1, max = 20) List<@NotNull String> onlineMethods,
            @Nullable @Valid BankAccountForm account,
            @JsonAnySetter @Schema(hidden = true) Map<String, JsonNode> settings)
            implements SectionForm<PaymentMethods> {

        @Override
        public void fill(SectionBuilder<PaymentMethods> section, PaymentMethods before) {
            var methods = PaymentMethodForm.offered("value.offered", offered);
            var next = account == null ? before.account() : account.account();
            if (next == null
                    && methods.stream().anyMatch(it -> it.method() == PaymentMethod.TRANSFER)) {
                throw ProblemException.invalid("value.account", "is needed for transfers");
            }
            section.set("offered", methods)
                    .set(
                            "onlineMethods",
                            onlineMethods == null
                                    ? before.onlineMethods()
                                    : OnlineMethodParser.parse(
                                            "value.onlineMethods", onlineMethods))
                    .set("account", next);
        }
    }

    /// The bank account that receives transfers.
    ///
    /// @param bank the bank name
    /// @param number the IBAN or account number
    /// @param holder the account holder's name
    record BankAccountForm(
            @NotBlank @Size(max = 100) @Pattern(regexp = ONE_LINE, message = NOT_ONE_LINE)
                    String bank,
            @NotBlank @Size(max = 100) @Pattern(regexp = ONE_LINE, message = NOT_ONE_LINE)
                    String number,
            @NotBlank @Size(max = 100) @Pattern(regexp = ONE_LINE, message = NOT_ONE_LINE)
                    String holder) {

        BankAccount account() {
            if (AccountNumberValidator.isInvalidIban(number)) {
                throw ProblemException.invalid(
                        "value.account.number", "must be a valid IBAN, with nothing after it");
            }
            return new BankAccount(bank.strip(), number.strip(), holder.strip());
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

    /// A short text, by language.
    ///
    /// @param ko the Korean text
    /// @param en the English text
    /// @param others the text in other languages, by language code
    record ShortText(
            @Nullable @Size(max = 400) String ko,
            @Nullable @Size(max = 400) String en,
            @JsonAnySetter @Schema(hidden = true) Map<String, @Size(max = 400) String> others)
            implements TextForm {}

    static String requireCountry(String field, String code) {
        if (!Locale.getISOCountries(Locale.IsoCountryCode.PART1_ALPHA2).contains(code)) {
            throw ProblemException.invalid(field, "must be a country in two capital letters: KR");
        }
        return code;
    }

    static @Nullable String unlessBlank(@Nullable String text) {
        return text == null || text.isBlank() ? null : text.strip();
    }
}
