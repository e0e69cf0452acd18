package com.winemall.order.settings;

import com.winemall.contracts.LocalizedText;
import com.winemall.settings.installation.LegalDirectory;
import com.winemall.settings.law.LegalFiles;
import com.winemall.starter.security.AccessRules;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import jakarta.annotation.security.RolesAllowed;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/// Serves each version of a legal text to the gateway and notification-service, which cache it.
@RestController
class LegalTextLookupController {

    private final SettingsHistoryRepository history;
    private final @Nullable Path directory;

    LegalTextLookupController(SettingsHistoryRepository history, Environment environment) {
        this.history = history;
        this.directory =
                Binder.get(environment).bind(LegalDirectory.SETTING, Path.class).orElse(null);
    }

    /// This endpoint is internal.
    ///
    /// @param section the settings section of the legal text
    /// @param version the text version
    @RolesAllowed(AccessRules.SERVICE)
    @GetMapping("/shop-texts/{section}/{version}")
    LocalizedText text(@PathVariable SectionName section, @PathVariable String version) {
        return history.text(section, version)
                .or(() -> section == SectionName.TERMS ? termsInFiles(version) : Optional.empty())
                .orElseThrow(() ->
                        new ProblemException(
                                CommonProblem.NOT_FOUND, "No such version was published"));
    }

    /// Orders can also be placed under terms from `winemall.shop.texts`, or under the template.
    private Optional<LocalizedText> termsInFiles(String version) {
        return LegalDirectory.versions("terms", directory).contains(version)
                ? Optional.ofNullable(LegalFiles.read("terms", directory).versions().get(version))
                : Optional.empty();
    }
}
