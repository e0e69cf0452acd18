package com.winemall.order.shop;

import com.winemall.settings.installation.LegalDirectory;
import com.winemall.starter.settings.SettingsReadModel;
import com.winemall.starter.web.ProblemException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/// The versions of the terms of sale that the shop shows. An earlier one counts, too, because a
/// page may have been opened before the next one was published.
@Component
public class TermsVersionResolver {

    private final SettingsReadModel settings;
    private final @Nullable Path directory;
    private volatile List<String> fileVersions;

    TermsVersionResolver(SettingsReadModel settings, Environment environment) {
        this.settings = settings;
        this.directory =
                Binder.get(environment).bind(LegalDirectory.SETTING, Path.class).orElse(null);
        this.fileVersions = LegalDirectory.versions("terms", directory);
    }

    /// Returns the version that an order stores: the one that its request names, or else the one in
    /// force. Call this outside a transaction. A known version costs no query.
    ///
    /// @param version the requested terms version, or null if the request has none
    /// @throws ProblemException if the shop has no such version
    public @Nullable String resolve(@Nullable String version) {
        if (version == null) {
            return inForce();
        }
        if (isKnown(version)) {
            return version;
        }
        // A gateway may have received a new version before this instance.
        settings.refresh();
        fileVersions = LegalDirectory.versions("terms", directory);
        if (!isKnown(version)) {
            throw ProblemException.invalid(
                    "termsVersion", "must be one of the versions in GET /api/shop/terms");
        }
        return version;
    }

    /// Returns the version that the shop shows now; null if the directory of texts has no terms.
    private @Nullable String inForce() {
        var published = settings.get().texts().terms();
        if (published != null) {
            return published.version();
        }
        var files = fileVersions;
        return files.isEmpty() ? null : files.getLast();
    }

    private boolean isKnown(String version) {
        var published = settings.get().texts().terms();
        return fileVersions.contains(version)
                || (published != null
                        && (published.version().equals(version)
                                || published.earlierVersions().contains(version)));
    }
}
