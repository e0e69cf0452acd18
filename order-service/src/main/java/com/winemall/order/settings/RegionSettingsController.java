package com.winemall.order.settings;

import com.winemall.order.settings.CurrencyChangePolicy.CurrencyPreview;
import com.winemall.order.settings.SettingsViewAssembler.SettingsView;
import com.winemall.order.settings.forms.Edit;
import com.winemall.order.settings.forms.ShopForms.RegionForm;
import com.winemall.order.settings.forms.VatRateChangeForm;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.sections.Section;
import com.winemall.settings.sections.Vat;
import com.winemall.starter.settings.SettingsReadModel;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import java.util.Currency;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Function;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

/// The shop's country, time zone and currency. A new currency converts no amount, so it has a
/// preview.
@Tag(name = "Settings")
@RestController
class RegionSettingsController {

    private final SettingsReadModel readModel;
    private final SaveSettingsHandler saveSettingsHandler;
    private final SettingsRules rules;
    private final CurrencyChangePolicy currencyChanges;
    private final SettingsViewAssembler views;
    private final JsonMapper json;

    RegionSettingsController(
            SettingsReadModel readModel,
            SaveSettingsHandler saveSettingsHandler,
            SettingsRules rules,
            CurrencyChangePolicy currencyChanges,
            SettingsViewAssembler views,
            JsonMapper json) {
        this.readModel = readModel;
        this.saveSettingsHandler = saveSettingsHandler;
        this.rules = rules;
        this.currencyChanges = currencyChanges;
        this.views = views;
        this.json = json;
    }

    /// @param currency the ISO 4217 code of the new currency
    @Operation(
            summary = "Preview a change of the currency",
            description =
                    """
                    Lists the stored prices, delivery rates and discounts. They are not converted:
                    19000 is 19,000 won before a change to euros, and €190.00 afterwards.
                    """)
    @RolesAllowed("ADMIN")
    @GetMapping("/api/settings/currency-preview")
    CurrencyPreview previewCurrency(@RequestParam String currency) {
        var next =
                Currency.availableCurrencies()
                        .filter(it -> it.getCurrencyCode().equals(currency))
                        .filter(it -> it.getDefaultFractionDigits() >= 0)
                        .findAny()
                        .orElseThrow(() ->
                                ProblemException.invalid(
                                        "currency", "must be a currency that customers pay with"));
        readModel.refresh();
        return currencyChanges.preview(readModel.get(), next);
    }

    @Operation(
            summary = "Update regional settings",
            description =
                    """
                    Sets the country, time zone and currency, and optionally `vatPercent`. The
                    currency and time zone are locked once an order exists. Before that, a new
                    currency needs `confirmedAmounts` if the shop has stored any amount. Send the
                    complete section as `value`, and the `version` you last read as `basedOn`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({
        "409 AMOUNTS_NOT_CONFIRMED",
        "409 REGION_FIXED",
        "409 SELLER_INCOMPLETE",
        "409 SETTINGS_CHANGED"
    })
    @PutMapping("/api/settings/region")
    SettingsView saveRegion(Caller caller, @Valid @RequestBody Edit<RegionForm> edit) {
        var form = edit.value();
        if (!rules.isRegionFixed()) {
            readModel.refresh();
            currencyChanges.requireConfirmed(
                    readModel.get(), form.currency(), form.confirmedAmounts());
        }
        Map<SectionName, Function<ShopSettings, Section>> edits = new EnumMap<>(SectionName.class);
        edits.put(SectionName.REGION, current -> form.applyTo(current.region(), json));
        if (form.vatPercent() != null) {
            edits.put(
                    SectionName.VAT,
                    current ->
                            new Vat(
                                    form.vatPercent(),
                                    VatRateChangeForm.savedChanges(
                                            "value.vatPercent",
                                            form.vatPercent(),
                                            current.vat().percent(),
                                            current.vat().changes())));
        }
        saveSettingsHandler.handleAll(caller, edit.basedOn(), edits);
        return views.current();
    }
}
