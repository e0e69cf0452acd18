package com.winemall.local.components;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/// The options of the last `./mall up`, stored for later commands.
///
/// @param port the gateway's port
/// @param limits the limits profile: `wide` lets one address act as thousands of customers, and
///   `production` has the real limits
/// @param adultCheck the age check mode: `OFF`, `ORDER` or `ACCESS`
/// @param oneProcess whether all services share one process
/// @param scale number of instances by service; services with one instance are absent
@RecordBuilder
public record Settings(
        int port,
        Duration paymentWindow,
        Duration unattendedPaymentWindow,
        String limits,
        String adultCheck,
        boolean oneProcess,
        Map<String, Integer> scale)
        implements SettingsBuilder.With {

    private static final JsonMapper JSON = JsonMapper.shared();

    public static final Settings DEFAULT =
            new Settings(
                    8080,
                    Duration.ofMinutes(5),
                    Duration.ofHours(24),
                    "wide",
                    "OFF",
                    false,
                    Map.of());

    public Settings {

        scale = Map.copyOf(scale);
    }

    public Settings withProductionLimits() {
        return withLimits("production");
    }

    public Settings withInstances(String service, int count) {
        Map<String, Integer> other = new HashMap<>(scale);
        if (count == 1) {
            other.remove(service);
        } else {
            other.put(service, count);
        }
        return withScale(other);
    }

    public int instances(String service) {
        return scale.getOrDefault(service, 1);
    }

    @JsonIgnore
    public boolean hasProductionLimits() {
        return limits.equals("production");
    }

    public static Optional<Settings> load(MallHome home) {
        var file = file(home);
        return Files.exists(file)
                ? Optional.of(JSON.readValue(file, Settings.class))
                : Optional.empty();
    }

    public void save(MallHome home) {
        JSON.writeValue(file(home), this);
    }

    private static Path file(MallHome home) {
        return home.running().resolve("settings.json");
    }
}
