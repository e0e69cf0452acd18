package com.winemall.order.settings;

import com.winemall.order.settings.SettingsHistoryRepository.SettingsChange;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.law.CountryRules;
import com.winemall.settings.law.PrescribedNotice;
import com.winemall.starter.settings.SettingsReadModel;
import java.util.List;
import java.util.Locale;
import org.springframework.stereotype.Component;

/// Shows the settings as an editor needs them.
@Component
class SettingsViewAssembler {

    private final SettingsReadModel readModel;
    private final SettingsHistoryRepository history;
    private final SettingsRules rules;

    SettingsViewAssembler(
            SettingsReadModel readModel, SettingsHistoryRepository history, SettingsRules rules) {
        this.readModel = readModel;
        this.history = history;
        this.rules = rules;
    }

    SettingsView current() {
        // Another instance may have saved a change within the last second.
        readModel.refresh();
        var settings = readModel.get();
        return new SettingsView(
                settings,
                history.lastChanges(),
                rules.isRegionFixed(),
                List.of(Locale.getISOCountries()),
                CountryRules.all(),
                settings.law().prescribedNotices().stream()
                        .map(it -> new RequiredNotice(it, it.display()))
                        .toList());
    }

    /// The shop settings, with metadata for editing them.
    ///
    /// @param settings the current shop settings
    /// @param lastChanges the latest change to each saved section. Sections that were never saved
    ///   use the configured defaults
    /// @param regionFixed whether the currency and time zone are locked because an order exists
    /// @param countries all accepted country codes
    /// @param proposals the suggested settings for each known country
    /// @param requiredNotices the notices that the law of the shop's country prescribes
    record SettingsView(
            ShopSettings settings,
            List<SettingsChange> lastChanges,
            boolean regionFixed,
            List<String> countries,
            List<CountryRules> proposals,
            List<RequiredNotice> requiredNotices) {}

    /// A notice that the merchant has to supply.
    ///
    /// @param kind the notice
    /// @param display how it is shown. `TEXT` needs a text, and the others need artwork
    record RequiredNotice(PrescribedNotice kind, PrescribedNotice.Display display) {}
}
