package com.winemall.order.settings;

import com.winemall.contracts.LocalizedText;
import com.winemall.order.settings.SettingsForms.AgeForm;
import com.winemall.order.settings.SettingsForms.DeliveryForm;
import com.winemall.order.settings.SettingsForms.Edit;
import com.winemall.order.settings.SettingsForms.InvoicingForm;
import com.winemall.order.settings.SettingsForms.LanguagesForm;
import com.winemall.order.settings.SettingsForms.LegalTextForm;
import com.winemall.order.settings.SettingsForms.LimitsForm;
import com.winemall.order.settings.SettingsForms.LookForm;
import com.winemall.order.settings.SettingsForms.MerchantForm;
import com.winemall.order.settings.SettingsForms.OpeningForm;
import com.winemall.order.settings.SettingsForms.PickupForm;
import com.winemall.order.settings.SettingsForms.RegionForm;
import com.winemall.order.settings.SettingsForms.TimesToPayForm;
import com.winemall.order.settings.SettingsForms.VatForm;
import com.winemall.order.settings.SettingsForms.WaysToPayForm;
import com.winemall.order.settings.SettingsHistory.SettingsChange;
import com.winemall.settings.CountryRules;
import com.winemall.settings.LegalText;
import com.winemall.settings.LegalTexts;
import com.winemall.settings.Section;
import com.winemall.settings.SectionBuilder;
import com.winemall.settings.ShopSettings;
import com.winemall.starter.database.dataloss.DataLosses;
import com.winemall.starter.security.AccessRules;
import com.winemall.starter.settings.SettingsReadModel;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import java.time.Clock;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

/// The merchant's settings, for administrators. A change is in force on this instance when it is
/// answered, and in the whole shop about two seconds later.
@RestController
class SettingsController {

    private final DataLosses dataLosses;
    private final SettingsReadModel readModel;
    private final SaveSettingsHandler saving;
    private final SettingsHistory history;
    private final SettingsRules rules;
    private final JsonMapper json;
    private final Clock clock;

    SettingsController(
            DataLosses dataLosses,
            SettingsReadModel readModel,
            SaveSettingsHandler saving,
            SettingsHistory history,
            SettingsRules rules,
            JsonMapper json,
            Clock clock) {
        this.dataLosses = dataLosses;
        this.readModel = readModel;
        this.saving = saving;
        this.history = history;
        this.rules = rules;
        this.json = json;
        this.clock = clock;
    }

    @Operation(
            summary = "Get the shop's settings",
            description =
                    """
                    `settings` has all sections and a `version`, which a call that saves a section
                    takes as `basedOn`. `proposals` has the usual values of each known country.
                    """)
    @RolesAllowed("ADMIN")
    @GetMapping("/api/settings")
    SettingsView find() {
        // Another instance may have saved a change within the last second.
        readModel.refresh();
        return new SettingsView(
                readModel.get(),
                history.lastChanges(),
                rules.isRegionFixed(),
                List.of(Locale.getISOCountries()),
                CountryRules.all());
    }

    @Operation(
            summary = "List the changes of the settings, newest first",
            description = "Each change says who has saved which section.")
    @RolesAllowed("ADMIN")
    @GetMapping("/api/settings/changes")
    PageOf<SettingsChange> changes(@Valid Paging paging) {
        paging.refuseAfter();
        return history.newestFirst(paging);
    }

    @Operation(
            summary = "Open the shop, or close it to visitors",
            description =
                    """
                    The shop cannot open without the seller's particulars. While `GET /api/opening`
                    lists a gap, the request to open for the first time gets `CHECKLIST_INCOMPLETE`
                    with `gaps`. `value` is the whole section, and `basedOn` is the `version` that
                    was read.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"409 CHECKLIST_INCOMPLETE", "409 SELLER_INCOMPLETE", "409 SETTINGS_CHANGED"})
    @PutMapping("/api/settings/opening")
    SettingsView saveOpening(Caller caller, @Valid @RequestBody Edit<OpeningForm> edit) {
        return save(caller, edit, SectionName.OPENING, ShopSettings::opening);
    }

    @Operation(
            summary = "Save the shop's name, logo, colour and first page",
            description =
                    """
                    `logo` and `picture` are names from `POST /api/settings/pictures`. `value` is
                    the whole section, and `basedOn` is the `version` that was read.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("409 SETTINGS_CHANGED")
    @PutMapping("/api/settings/look")
    SettingsView saveLook(Caller caller, @Valid @RequestBody Edit<LookForm> edit) {
        return save(caller, edit, SectionName.LOOK, ShopSettings::look);
    }

    @Operation(
            summary = "Save the seller's particulars",
            description =
                    "`value` is the whole section, and `basedOn` is the `version` that was read.")
    @RolesAllowed("ADMIN")
    @ProblemCodes({"409 SELLER_INCOMPLETE", "409 SETTINGS_CHANGED"})
    @PutMapping("/api/settings/merchant")
    SettingsView saveMerchant(Caller caller, @Valid @RequestBody Edit<MerchantForm> edit) {
        return save(caller, edit, SectionName.MERCHANT, ShopSettings::merchant);
    }

    @Operation(
            summary = "Save the country, the time zone and the currency",
            description =
                    """
                    The call also takes a `vatPercent`. The currency and the time zone cannot change
                    once an order exists. `value` is the whole section, and `basedOn` is the
                    `version` that was read.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"409 REGION_FIXED", "409 SELLER_INCOMPLETE", "409 SETTINGS_CHANGED"})
    @PutMapping("/api/settings/region")
    SettingsView saveRegion(Caller caller, @Valid @RequestBody Edit<RegionForm> edit) {
        var form = edit.value();
        Map<SectionName, Function<ShopSettings, Section>> edits = new EnumMap<>(SectionName.class);
        edits.put(SectionName.REGION, now -> form.applyTo(now.region(), json));
        if (form.vatPercent() != null) {
            edits.put(
                    SectionName.VAT,
                    now ->
                            SectionBuilder.from(now.vat())
                                    .set("percent", form.vatPercent())
                                    .build());
        }
        saving.handleAll(caller, edit.basedOn(), edits);
        return find();
    }

    @Operation(
            summary = "Save the languages of pages and mails",
            description =
                    """
                    The main language is the first of `offered`. A member whose `locale` is not
                    among them gets mails and timelines in the main language. `value` is the whole
                    section, and `basedOn` is the `version` that was read.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("409 SETTINGS_CHANGED")
    @PutMapping("/api/settings/languages")
    SettingsView saveLanguages(Caller caller, @Valid @RequestBody Edit<LanguagesForm> edit) {
        return save(caller, edit, SectionName.LANGUAGES, ShopSettings::languages);
    }

    @Operation(
            summary = "Save the cost and the countries of delivery",
            description =
                    """
                    If there are `zones`, at most 30, they apply instead of `cost`, `freeFrom` and
                    `countries`. Empty `countries` mean all. `postalCodes` are up to 200 beginnings
                    (`63`) or ranges (`63000..63644`) in one country. `prices` are those of 1 to 12
                    ever larger parcels of `upTo` bottles, and the last may be for any number. The
                    answer is 400 for an entry with which no code of that country can begin, and for
                    zones that overlap unless one is narrower.

                    A zone's `vat` is the shop's rate, a `percent` of its own, or an export without
                    VAT, which the shop's own country cannot be. A zone without `vat` keeps that of
                    the saved zone with the same places, or else with the same name.

                    `value` is the whole section, and `basedOn` is the `version` that was read.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("409 SETTINGS_CHANGED")
    @PutMapping("/api/settings/delivery")
    SettingsView saveDelivery(Caller caller, @Valid @RequestBody Edit<DeliveryForm> edit) {
        return save(caller, edit, SectionName.DELIVERY, ShopSettings::delivery);
    }

    @Operation(
            summary = "Save the stores and their hours",
            description =
                    """
                    A store's new address is mailed to the customers who are still to come there. A
                    removed store stays in `removedStores`, and cannot be removed while unfinished
                    orders name it. Turning pick-up off gets `NO_WAY_TO_PAY` if it would take away
                    the last payment method that works for all customers.

                    `value` is the whole section, and `basedOn` is the `version` that was read.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"409 NO_WAY_TO_PAY", "409 SETTINGS_CHANGED", "409 STORE_IN_USE"})
    @PutMapping("/api/settings/pickup")
    SettingsView savePickup(Caller caller, @Valid @RequestBody Edit<PickupForm> edit) {
        return save(caller, edit, SectionName.PICKUP, ShopSettings::pickup);
    }

    @Operation(
            summary = "Save the VAT rate",
            description =
                    "`value` is the whole section, and `basedOn` is the `version` that was read.")
    @RolesAllowed("ADMIN")
    @ProblemCodes("409 SETTINGS_CHANGED")
    @PutMapping("/api/settings/vat")
    SettingsView saveVat(Caller caller, @Valid @RequestBody Edit<VatForm> edit) {
        return save(caller, edit, SectionName.VAT, ShopSettings::vat);
    }

    @Operation(
            summary = "Turn invoices on or off, and save what they say",
            description =
                    """
                    Each payment that is booked while `enabled` is true gets an invoice. Invoices
                    need the seller's particulars, and a `vatNumber` unless these have a
                    `businessNumber`. A `prefix` has capital letters, digits and hyphens, and a new
                    one begins a new series of numbers.
                    `value` is the whole section, and `basedOn` is the `version` that was read.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"409 SELLER_INCOMPLETE", "409 SETTINGS_CHANGED"})
    @PutMapping("/api/settings/invoices")
    SettingsView saveInvoices(Caller caller, @Valid @RequestBody Edit<InvoicingForm> edit) {
        saving.handle(
                caller,
                edit.basedOn(),
                SectionName.INVOICES,
                now -> edit.value().applyTo(now.invoices(), json).savedAt(clock.instant()));
        return find();
    }

    @Operation(
            summary = "Save the times to pay",
            description =
                    "`value` is the whole section, and `basedOn` is the `version` that was read.")
    @RolesAllowed("ADMIN")
    @ProblemCodes("409 SETTINGS_CHANGED")
    @PutMapping("/api/settings/times-to-pay")
    SettingsView saveTimesToPay(Caller caller, @Valid @RequestBody Edit<TimesToPayForm> edit) {
        return save(caller, edit, SectionName.TIMES_TO_PAY, ShopSettings::timesToPay);
    }

    @Operation(
            summary = "Save the payment methods",
            description =
                    """
                    At least one payment method has no `groupIds`, and one has to work for all
                    customers. The times are from `PT1M` to `P14D`. `TRANSFER` needs an account;
                    without `account`, the earlier one stays. A `number` that begins with two
                    letters and two digits has to be a valid IBAN. Another account needs a login of
                    the last five minutes.

                    `value` is the whole section, and `basedOn` is the `version` that was read.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({
        "401 INSUFFICIENT_USER_AUTHENTICATION",
        "409 NO_WAY_TO_PAY",
        "409 SETTINGS_CHANGED"
    })
    @PutMapping("/api/settings/ways-to-pay")
    SettingsView saveWaysToPay(Caller caller, @Valid @RequestBody Edit<WaysToPayForm> edit) {
        return save(caller, edit, SectionName.WAYS_TO_PAY, ShopSettings::paymentMethods);
    }

    @Operation(
            summary = "Save the limits of unpaid and reserved orders",
            description =
                    "`value` is the whole section, and `basedOn` is the `version` that was read.")
    @RolesAllowed("ADMIN")
    @ProblemCodes("409 SETTINGS_CHANGED")
    @PutMapping("/api/settings/limits")
    SettingsView saveLimits(Caller caller, @Valid @RequestBody Edit<LimitsForm> edit) {
        return save(caller, edit, SectionName.LIMITS, ShopSettings::limits);
    }

    @Operation(
            summary = "Save what needs a proof of age",
            description =
                    "`value` is the whole section, and `basedOn` is the `version` that was read.")
    @RolesAllowed("ADMIN")
    @ProblemCodes("409 SETTINGS_CHANGED")
    @PutMapping("/api/settings/age")
    SettingsView saveAge(Caller caller, @Valid @RequestBody Edit<AgeForm> edit) {
        return save(caller, edit, SectionName.AGE, ShopSettings::age);
    }

    @Operation(
            summary = "Publish a new version of the terms of sale",
            description =
                    """
                    A new wording becomes a new version, such as `2026-12-20.1`. `value` is the
                    whole section, and `basedOn` is the `version` that was read.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("409 SETTINGS_CHANGED")
    @PutMapping("/api/settings/terms")
    SettingsView publishTerms(Caller caller, @Valid @RequestBody Edit<LegalTextForm> edit) {
        saving.handle(
                caller,
                edit.basedOn(),
                SectionName.TERMS,
                now ->
                        new LegalTexts(
                                nextVersion(edit.value(), now.texts().terms(), now.zone()),
                                now.texts().privacy()));
        return find();
    }

    @Operation(
            summary = "Publish a new version of the privacy policy",
            description =
                    """
                    A new wording becomes a new version, such as `2026-12-20.1`. `value` is the
                    whole section, and `basedOn` is the `version` that was read.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("409 SETTINGS_CHANGED")
    @PutMapping("/api/settings/privacy")
    SettingsView publishPrivacy(Caller caller, @Valid @RequestBody Edit<LegalTextForm> edit) {
        saving.handle(
                caller,
                edit.basedOn(),
                SectionName.PRIVACY,
                now ->
                        new LegalTexts(
                                now.texts().terms(),
                                nextVersion(edit.value(), now.texts().privacy(), now.zone())));
        return find();
    }

    /// Gateways read earlier versions here. The path has no route from outside.
    @RolesAllowed(AccessRules.SERVICE)
    @GetMapping("/shop-texts/{section}/{version}")
    LocalizedText text(@PathVariable SectionName section, @PathVariable String version) {
        return history.text(section, version)
                .orElseThrow(() ->
                        new ProblemException(
                                CommonProblem.NOT_FOUND, "No such version was published"));
    }

    private <S extends Section> SettingsView save(
            Caller caller,
            Edit<? extends SectionForm<S>> edit,
            SectionName name,
            Function<ShopSettings, S> section) {
        saving.handle(
                caller,
                edit.basedOn(),
                name,
                now -> edit.value().applyTo(section.apply(now), json));
        return find();
    }

    private LegalText nextVersion(LegalTextForm form, @Nullable LegalText last, ZoneId zone) {
        var now = LocalDateTime.ofInstant(clock.instant(), zone);
        var midnight = now.toLocalDate().atStartOfDay(zone).toInstant();
        boolean mayHaveLostOne =
                dataLosses.mayHaveUnnoticedLoss()
                        || dataLosses.readLastNoticedAt().filter(midnight::isBefore).isPresent();
        return form.after(last, now, mayHaveLostOne);
    }

    /// @param lastChanges one for each section that was ever saved. The other sections have the
    ///   values of the properties.
    /// @param regionFixed whether an order exists, so that the currency and the zone cannot change
    /// @param countries all that the sections accept
    /// @param proposals the values for each country that the shop knows
    record SettingsView(
            ShopSettings settings,
            List<SettingsChange> lastChanges,
            boolean regionFixed,
            List<String> countries,
            List<CountryRules> proposals) {}
}
