package com.winemall.order.settings;

import com.winemall.order.settings.SettingsHistoryRepository.SettingsChange;
import com.winemall.order.settings.SettingsViewAssembler.SettingsView;
import com.winemall.order.settings.forms.ContentForm;
import com.winemall.order.settings.forms.DeliveryForms.DeliveryForm;
import com.winemall.order.settings.forms.DeliveryForms.PickupForm;
import com.winemall.order.settings.forms.Edit;
import com.winemall.order.settings.forms.LegalForms.AgeForm;
import com.winemall.order.settings.forms.LegalForms.LegalTextForm;
import com.winemall.order.settings.forms.LegalForms.NoticesForm;
import com.winemall.order.settings.forms.OrderForms.InvoicingForm;
import com.winemall.order.settings.forms.OrderForms.LimitsForm;
import com.winemall.order.settings.forms.OrderForms.PaymentMethodsForm;
import com.winemall.order.settings.forms.OrderForms.TimesToPayForm;
import com.winemall.order.settings.forms.OrderForms.VatForm;
import com.winemall.order.settings.forms.SectionForm;
import com.winemall.order.settings.forms.ShopForms.BrandingForm;
import com.winemall.order.settings.forms.ShopForms.LanguagesForm;
import com.winemall.order.settings.forms.ShopForms.MerchantForm;
import com.winemall.order.settings.forms.ShopForms.OpeningForm;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.sections.LegalText;
import com.winemall.settings.sections.LegalTexts;
import com.winemall.settings.sections.Section;
import com.winemall.starter.database.dataloss.DataLossService;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import java.time.Clock;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

/// The merchant's settings, for administrators. A change is in force on this instance when the
/// response is sent, and in the whole shop about two seconds later.
@RestController
class SettingsController {

    private final SaveSettingsHandler saveSettingsHandler;
    private final SettingsViewAssembler views;
    private final SettingsHistoryRepository history;
    private final DataLossService dataLosses;
    private final JsonMapper json;
    private final Clock clock;

    SettingsController(
            SaveSettingsHandler saveSettingsHandler,
            SettingsViewAssembler views,
            SettingsHistoryRepository history,
            DataLossService dataLosses,
            JsonMapper json,
            Clock clock) {
        this.saveSettingsHandler = saveSettingsHandler;
        this.views = views;
        this.history = history;
        this.dataLosses = dataLosses;
        this.json = json;
        this.clock = clock;
    }

    @Operation(
            summary = "Retrieve shop settings",
            description =
                    """
                    Returns all sections and their `version`, to send as `basedOn` when updating a
                    section. `proposals` lists suggested values for each known country.
                    """)
    @RolesAllowed("ADMIN")
    @GetMapping("/api/settings")
    SettingsView find() {
        return views.current();
    }

    @Operation(
            summary = "List settings changes",
            description = "Returns who changed which section, newest first.")
    @RolesAllowed("ADMIN")
    @GetMapping("/api/settings/changes")
    PageOf<SettingsChange> changes(@Valid Paging paging) {
        paging.rejectAfter();
        return history.newestFirst(paging);
    }

    @Operation(
            summary = "Open or close the shop",
            description =
                    """
                    Opening requires the business details. The first opening fails with
                    `CHECKLIST_INCOMPLETE` and `gaps` until the checklist at `GET /api/opening` is
                    complete. Send the complete section as `value`, and the `version` you last read
                    as `basedOn`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"409 CHECKLIST_INCOMPLETE", "409 SELLER_INCOMPLETE", "409 SETTINGS_CHANGED"})
    @PutMapping("/api/settings/opening")
    SettingsView saveOpening(Caller caller, @Valid @RequestBody Edit<OpeningForm> edit) {
        return save(caller, edit, SectionName.OPENING, ShopSettings::opening);
    }

    @Operation(
            summary = "Update branding",
            description =
                    """
                    Sets the shop's name, logo, colour and home page. Upload `logo` and `picture`
                    with `POST /api/settings/pictures` first. Send the complete section as `value`,
                    and the `version` you last read as `basedOn`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("409 SETTINGS_CHANGED")
    @PutMapping("/api/settings/branding")
    SettingsView saveBranding(Caller caller, @Valid @RequestBody Edit<BrandingForm> edit) {
        return save(caller, edit, SectionName.BRANDING, ShopSettings::branding);
    }

    @Operation(
            summary = "Update business details",
            description =
                    """
                    Send the complete section as `value`, and the `version` you last read as
                    `basedOn`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"409 SELLER_INCOMPLETE", "409 SETTINGS_CHANGED"})
    @PutMapping("/api/settings/merchant")
    SettingsView saveMerchant(Caller caller, @Valid @RequestBody Edit<MerchantForm> edit) {
        return save(caller, edit, SectionName.MERCHANT, ShopSettings::merchant);
    }

    @Operation(
            summary = "Update languages",
            description =
                    """
                    The first language in `offered` is the default, which is used for emails and
                    timelines if a customer's `locale` is not offered. Send the complete section as
                    `value`, and the `version` you last read as `basedOn`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("409 SETTINGS_CHANGED")
    @PutMapping("/api/settings/languages")
    SettingsView saveLanguages(Caller caller, @Valid @RequestBody Edit<LanguagesForm> edit) {
        return save(caller, edit, SectionName.LANGUAGES, ShopSettings::languages);
    }

    @Operation(
            summary = "Update delivery settings",
            description =
                    """
                    `zones` (up to 30) override `cost`, `freeFrom` and `countries`. An empty
                    `countries` means all countries. `postalCodes` lists up to 200 prefixes (`63`)
                    or ranges (`63000..63644`) in one country. `prices` lists 1 to 12 rates by
                    ascending parcel size (`upTo` bottles); the last can be unlimited. Returns 400
                    if a pattern cannot match any postal code in its country, or if zones overlap
                    and neither is narrower.

                    A zone's `vat` is the shop's rate, its own `percent`, or a VAT-exempt export
                    (not allowed for the shop's country). Destinations inside the shop's VAT area,
                    such as the EU, get the shop's rate even in an export zone. If `vat` is omitted,
                    it is taken from the saved zone with the same area, or otherwise the same name.

                    Send the complete section as `value`, and the `version` you last read as
                    `basedOn`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("409 SETTINGS_CHANGED")
    @PutMapping("/api/settings/delivery")
    SettingsView saveDelivery(Caller caller, @Valid @RequestBody Edit<DeliveryForm> edit) {
        return save(caller, edit, SectionName.DELIVERY, ShopSettings::delivery);
    }

    @Operation(
            summary = "Update pick-up settings",
            description =
                    """
                    If a store's address changes, customers with pending pick-ups there are emailed.
                    A store with open orders cannot be removed; removed stores remain in
                    `removedStores`. Disabling pick-up fails with `NO_PAYMENT_METHOD` if no payment
                    method would remain that works for all customers. Send the complete section as
                    `value`, and the `version` you last read as `basedOn`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"409 NO_PAYMENT_METHOD", "409 SETTINGS_CHANGED", "409 STORE_IN_USE"})
    @PutMapping("/api/settings/pickup")
    SettingsView savePickup(Caller caller, @Valid @RequestBody Edit<PickupForm> edit) {
        return save(caller, edit, SectionName.PICKUP, ShopSettings::pickup);
    }

    @Operation(
            summary = "Update the VAT rate",
            description =
                    """
                    An order gets the rate in force on the day of its payment: that of the latest
                    of `changes` that has begun, or else `percent`. Paid orders keep their rate.
                    While there are saved `changes`, a request with a new `percent` must include
                    `changes`. Send the complete section as `value`, and the `version` you last
                    read as `basedOn`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("409 SETTINGS_CHANGED")
    @PutMapping("/api/settings/vat")
    SettingsView saveVat(Caller caller, @Valid @RequestBody Edit<VatForm> edit) {
        return save(caller, edit, SectionName.VAT, ShopSettings::vat);
    }

    @Operation(
            summary = "Update invoicing settings",
            description =
                    """
                    Each payment booked while `enabled` is true gets an invoice. Invoicing requires
                    the business details, and a `vatNumber` unless they include a `businessNumber`.
                    In France, one of the two must contain the SIREN.
                    `prefix` accepts capital letters, digits and hyphens; a new prefix starts a new
                    number sequence. Send the complete section as `value`, and the `version` you
                    last read as `basedOn`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"409 SELLER_INCOMPLETE", "409 SETTINGS_CHANGED"})
    @PutMapping("/api/settings/invoices")
    SettingsView saveInvoices(Caller caller, @Valid @RequestBody Edit<InvoicingForm> edit) {
        saveSettingsHandler.handle(
                caller,
                edit.basedOn(),
                SectionName.INVOICES,
                current -> edit.value().applyTo(current.invoices(), json).savedAt(clock.instant()));
        return views.current();
    }

    @Operation(
            summary = "Update payment windows",
            description =
                    """
                    Send the complete section as `value`, and the `version` you last read as
                    `basedOn`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("409 SETTINGS_CHANGED")
    @PutMapping("/api/settings/times-to-pay")
    SettingsView saveTimesToPay(Caller caller, @Valid @RequestBody Edit<TimesToPayForm> edit) {
        return save(caller, edit, SectionName.TIMES_TO_PAY, ShopSettings::timesToPay);
    }

    @Operation(
            summary = "Update payment methods",
            description =
                    """
                    At least one method must have no `groupIds`, and one must work for all
                    customers. Payment windows range from `PT1M` to `P14D`. `TRANSFER` requires a
                    bank account; omit `account` to keep the current one. A `number` starting with
                    two letters and two digits must be a valid IBAN. Changing the account requires
                    step-up authentication: a login within the last five minutes. Send the complete
                    section as `value`, and the `version` you last read as `basedOn`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({
        "401 INSUFFICIENT_USER_AUTHENTICATION",
        "409 NO_PAYMENT_METHOD",
        "409 SETTINGS_CHANGED"
    })
    @PutMapping("/api/settings/payment-methods")
    SettingsView savePaymentMethods(
            Caller caller, @Valid @RequestBody Edit<PaymentMethodsForm> edit) {
        return save(caller, edit, SectionName.PAYMENT_METHODS, ShopSettings::paymentMethods);
    }

    @Operation(
            summary = "Update order limits",
            description =
                    """
                    Sets the limits on unpaid orders and backorders. Send the complete section as
                    `value`, and the `version` you last read as `basedOn`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("409 SETTINGS_CHANGED")
    @PutMapping("/api/settings/limits")
    SettingsView saveLimits(Caller caller, @Valid @RequestBody Edit<LimitsForm> edit) {
        return save(caller, edit, SectionName.LIMITS, ShopSettings::limits);
    }

    @Operation(
            summary = "Update age verification settings",
            description =
                    """
                    Send the complete section as `value`, and the `version` you last read as
                    `basedOn`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("409 SETTINGS_CHANGED")
    @PutMapping("/api/settings/age")
    SettingsView saveAge(Caller caller, @Valid @RequestBody Edit<AgeForm> edit) {
        return save(caller, edit, SectionName.AGE, ShopSettings::age);
    }

    @Operation(
            summary = "Publish the terms of sale",
            description =
                    """
                    Changed wording creates a new version, such as `2026-12-20.1`. Send the complete
                    section as `value`, and the `version` you last read as `basedOn`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("409 SETTINGS_CHANGED")
    @PutMapping("/api/settings/terms")
    SettingsView publishTerms(Caller caller, @Valid @RequestBody Edit<LegalTextForm> edit) {
        saveSettingsHandler.handle(
                caller,
                edit.basedOn(),
                SectionName.TERMS,
                current ->
                        new LegalTexts(
                                nextVersion(edit.value(), current.texts().terms(), current.zone()),
                                current.texts().privacy()));
        return views.current();
    }

    @Operation(
            summary = "Publish the privacy policy",
            description =
                    """
                    Changed wording creates a new version, such as `2026-12-20.1`. Send the complete
                    section as `value`, and the `version` you last read as `basedOn`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("409 SETTINGS_CHANGED")
    @PutMapping("/api/settings/privacy")
    SettingsView publishPrivacy(Caller caller, @Valid @RequestBody Edit<LegalTextForm> edit) {
        saveSettingsHandler.handle(
                caller,
                edit.basedOn(),
                SectionName.PRIVACY,
                current ->
                        new LegalTexts(
                                current.texts().terms(),
                                nextVersion(
                                        edit.value(), current.texts().privacy(), current.zone())));
        return views.current();
    }

    @Operation(
            summary = "Publish prescribed notices",
            description =
                    """
                    Replaces the official texts and artwork of all notices. `requiredNotices` in the
                    settings lists those of the shop's country; others are kept but not shown.
                    Upload artwork with `POST /api/settings/pictures` first.

                    Send the complete section as `value`, and the `version` you last read as
                    `basedOn`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("409 SETTINGS_CHANGED")
    @PutMapping("/api/settings/notices")
    SettingsView publishNotices(Caller caller, @Valid @RequestBody Edit<NoticesForm> edit) {
        return save(caller, edit, SectionName.NOTICES, ShopSettings::notices);
    }

    @Operation(
            summary = "Publish content pages",
            description =
                    """
                    Replaces all content pages. Each appears in the storefront's menu and sitemap.

                    Send the complete section as `value`, and the `version` you last read as
                    `basedOn`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("409 SETTINGS_CHANGED")
    @PutMapping("/api/settings/content")
    SettingsView publishContent(Caller caller, @Valid @RequestBody Edit<ContentForm> edit) {
        return save(caller, edit, SectionName.CONTENT, ShopSettings::content);
    }

    private <S extends Section> SettingsView save(
            Caller caller,
            Edit<? extends SectionForm<S>> edit,
            SectionName name,
            Function<ShopSettings, S> section) {
        saveSettingsHandler.handle(
                caller,
                edit.basedOn(),
                name,
                current -> edit.value().applyTo(section.apply(current), json));
        return views.current();
    }

    private LegalText nextVersion(LegalTextForm form, @Nullable LegalText last, ZoneId zone) {
        var now = LocalDateTime.ofInstant(clock.instant(), zone);
        var midnight = now.toLocalDate().atStartOfDay(zone).toInstant();
        boolean mayHaveLostOne =
                dataLosses.mayHaveUnnoticedLoss()
                        || dataLosses.readLastNoticedAt().filter(midnight::isBefore).isPresent();
        return form.after(last, now, mayHaveLostOne);
    }
}
