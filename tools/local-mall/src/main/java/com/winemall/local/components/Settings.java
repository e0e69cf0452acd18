package com.winemall.local.components;

import com.winemall.local.country.Country;
import com.winemall.local.ports.Ports;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// The options of the last `./mall up`, stored for later commands.
///
/// @param port the gateway's port
/// @param portOffset see [Ports#offset]
/// @param replacedPorts see [Ports#replaced]
/// @param country the code of the country in which the mall sells
/// @param limits which of a real shop's limits apply
/// @param adultCheck the age check mode: `OFF`, `ORDER` or `ACCESS`
/// @param oneProcess whether all services share one process
/// @param scale number of instances by service; services with one instance are absent
@RecordBuilder
public record Settings(
        int port,
        int portOffset,
        Map<String, Integer> replacedPorts,
        String country,
        Duration paymentWindow,
        Duration unattendedPaymentWindow,
        Limits limits,
        String adultCheck,
        boolean oneProcess,
        Map<String, Integer> scale)
        implements SettingsBuilder.With {

    private static final JsonMapper JSON = JsonMapper.shared();

    public static final Settings DEFAULT =
            new Settings(
                    Ports.STANDARD.gateway(),
                    0,
                    Map.of(),
                    Country.KOREA.code(),
                    Duration.ofMinutes(5),
                    Duration.ofHours(24),
                    Limits.LOCAL,
                    "OFF",
                    false,
                    Map.of());

    public Settings {
        replacedPorts = Map.copyOf(replacedPorts);
        scale = Map.copyOf(scale);
    }

    public Ports ports() {
        return new Ports(port, portOffset, replacedPorts);
    }

    public Settings withPorts(Ports ports) {
        return with().port(ports.gateway())
                .portOffset(ports.offset())
                .replacedPorts(ports.replaced())
                .build();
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

    /// A setting that is newer than the stored file has its default.
    public static Optional<Settings> load(MallHome home) {
        var file = home.settings();
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        ObjectNode settings = JSON.valueToTree(DEFAULT);
        settings.setAll((ObjectNode) JSON.readTree(file));
        return Optional.of(JSON.treeToValue(settings, Settings.class));
    }

    public void save(MallHome home) {
        MallHome.replace(home.settings(), out -> JSON.writeValue(out, this));
    }
}
