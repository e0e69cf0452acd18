package com.winemall.order.settings;

import com.winemall.contracts.LocalizedText;
import com.winemall.order.settings.SettingsForms.AgeForm;
import com.winemall.order.settings.SettingsForms.DeliveryForm;
import com.winemall.order.settings.SettingsForms.Edit;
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
import com.winemall.settings.ShopSettings;
import com.winemall.settings.Vat;
import com.winemall.starter.database.dataloss.DataLosses;
import com.winemall.starter.settings.SettingsReadModel;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.validation.Valid;
import java.time.Clock;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/// The merchant's settings, for administrators. A change is in force on this instance when it is
/// answered, and in the whole shop about two seconds later.
@RestController
class SettingsController {

    private final DataLosses dataLosses;
    private final SettingsReadModel readModel;
    private final SaveSettingsHandler saving;
    private final SettingsHistory history;
    private final SettingsRules rules;
    private final Clock clock;

    SettingsController(
            DataLosses dataLosses,
            SettingsReadModel readModel,
            SaveSettingsHandler saving,
            SettingsHistory history,
            SettingsRules rules,
            Clock clock) {
        this.dataLosses = dataLosses;
        this.readModel = readModel;
        this.saving = saving;
        this.history = history;
        this.rules = rules;
        this.clock = clock;
    }

    @Operation(summary = "Get the shop's settings")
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

    @Operation(summary = "List the changes of the settings, newest first")
    @GetMapping("/api/settings/changes")
    PageOf<SettingsChange> changes(@Valid Paging paging) {
        paging.refuseAfter();
        return history.newestFirst(paging);
    }

    @Operation(summary = "Open the shop, or close it to visitors")
    @PutMapping("/api/settings/opening")
    SettingsView saveOpening(Caller caller, @Valid @RequestBody Edit<OpeningForm> edit) {
        return save(caller, edit, SectionName.OPENING, edit.value().section());
    }

    @Operation(summary = "Save the shop's name, logo, colour and first page")
    @PutMapping("/api/settings/look")
    SettingsView saveLook(Caller caller, @Valid @RequestBody Edit<LookForm> edit) {
        return save(caller, edit, SectionName.LOOK, edit.value().section());
    }

    @Operation(summary = "Save the seller's particulars")
    @PutMapping("/api/settings/merchant")
    SettingsView saveMerchant(Caller caller, @Valid @RequestBody Edit<MerchantForm> edit) {
        return save(caller, edit, SectionName.MERCHANT, edit.value().section());
    }

    @Operation(summary = "Save the country, the time zone and the currency")
    @PutMapping("/api/settings/region")
    SettingsView saveRegion(Caller caller, @Valid @RequestBody Edit<RegionForm> edit) {
        Map<SectionName, Section> sections = new EnumMap<>(SectionName.class);
        sections.put(SectionName.REGION, edit.value().section());
        if (edit.value().vatPercent() != null) {
            sections.put(SectionName.VAT, new Vat(edit.value().vatPercent()));
        }
        saving.handleAll(caller, edit.basedOn(), sections);
        return find();
    }

    @Operation(summary = "Save the languages of pages and mails")
    @PutMapping("/api/settings/languages")
    SettingsView saveLanguages(Caller caller, @Valid @RequestBody Edit<LanguagesForm> edit) {
        return save(caller, edit, SectionName.LANGUAGES, edit.value().section());
    }

    @Operation(summary = "Save the cost and the countries of delivery")
    @PutMapping("/api/settings/delivery")
    SettingsView saveDelivery(Caller caller, @Valid @RequestBody Edit<DeliveryForm> edit) {
        return save(caller, edit, SectionName.DELIVERY, edit.value().section());
    }

    @Operation(summary = "Save the stores and their hours")
    @PutMapping("/api/settings/pickup")
    SettingsView savePickup(Caller caller, @Valid @RequestBody Edit<PickupForm> edit) {
        saving.handle(
                caller,
                edit.basedOn(),
                SectionName.PICKUP,
                now -> edit.value().after(now.pickup()));
        return find();
    }

    @Operation(summary = "Save the VAT rate")
    @PutMapping("/api/settings/vat")
    SettingsView saveVat(Caller caller, @Valid @RequestBody Edit<VatForm> edit) {
        return save(caller, edit, SectionName.VAT, edit.value().section());
    }

    @Operation(summary = "Save the times to pay")
    @PutMapping("/api/settings/times-to-pay")
    SettingsView saveTimesToPay(Caller caller, @Valid @RequestBody Edit<TimesToPayForm> edit) {
        return save(caller, edit, SectionName.TIMES_TO_PAY, edit.value().section());
    }

    @Operation(summary = "Save the payment methods")
    @PutMapping("/api/settings/ways-to-pay")
    SettingsView saveWaysToPay(Caller caller, @Valid @RequestBody Edit<WaysToPayForm> edit) {
        saving.handle(
                caller,
                edit.basedOn(),
                SectionName.WAYS_TO_PAY,
                now -> edit.value().after(now.paymentMethods()));
        return find();
    }

    @Operation(summary = "Save the limits of unpaid and reserved orders")
    @PutMapping("/api/settings/limits")
    SettingsView saveLimits(Caller caller, @Valid @RequestBody Edit<LimitsForm> edit) {
        return save(caller, edit, SectionName.LIMITS, edit.value().section());
    }

    @Operation(summary = "Save what needs a proof of age")
    @PutMapping("/api/settings/age")
    SettingsView saveAge(Caller caller, @Valid @RequestBody Edit<AgeForm> edit) {
        return save(caller, edit, SectionName.AGE, edit.value().section());
    }

    @Operation(summary = "Publish a new version of the terms of sale")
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

    @Operation(summary = "Publish a new version of the privacy policy")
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
    @GetMapping("/shop-texts/{section}/{version}")
    LocalizedText text(@PathVariable SectionName section, @PathVariable String version) {
        return history.text(section, version)
                .orElseThrow(() ->
                        new ProblemException(
                                CommonProblem.NOT_FOUND, "No such version was published"));
    }

    private SettingsView save(Caller caller, Edit<?> edit, SectionName name, Section section) {
        saving.handle(caller, edit.basedOn(), name, _ -> section);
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
