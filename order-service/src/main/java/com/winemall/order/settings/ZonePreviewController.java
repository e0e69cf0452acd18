package com.winemall.order.settings;

import com.winemall.settings.DeliveryZone;
import com.winemall.settings.PostalCodeFormat;
import com.winemall.settings.PostalCodeRange;
import com.winemall.settings.Tariff;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/// Tells how zones that are not saved yet are understood, so that no page has to read postal codes.
@Tag(name = "Settings")
@RestController
class ZonePreviewController {

    @Operation(
            summary = "Check the places of delivery zones, and find the zone of a postal code",
            description =
                    """
                    Nothing is saved. An entry without `range` is not understood. `level` is
                    `PREFIX`, or the British `AREA`, `DISTRICT` or `SECTOR`. `conflictsWith` is the
                    index of a zone that overlaps this one while neither is narrower, and
                    `place.zone` is the index of the zone of `place`.
                    """)
    @RolesAllowed("ADMIN")
    @PostMapping("/api/settings/delivery/previews")
    ZonesPreview previewZones(@Valid @RequestBody ZoneDrafts body) {
        List<DeliveryZone> zones = new ArrayList<>();
        List<DeliveryZone> usable = new ArrayList<>();
        for (var draft : body.zones()) {
            var zone = draft.zone(zones.size());
            zones.add(zone);
            // Without any of its postal codes, the zone would stand for its whole country.
            if (zone.postalCodes().isEmpty() == draft.postalCodes().isEmpty()) {
                usable.add(zone);
            }
        }
        var tariff = new Tariff(usable);
        List<ZonePreview> previews = new ArrayList<>();
        for (int i = 0; i < zones.size(); i++) {
            var conflict =
                    Optional.of(zones.get(i))
                            .filter(usable::contains)
                            .flatMap(tariff::inConflictWith);
            previews.add(
                    new ZonePreview(
                            body.zones().get(i).readings(),
                            conflict.map(zones::indexOf).orElse(null)));
        }
        var place = body.place();
        return new ZonesPreview(previews, place == null ? null : place.in(tariff, zones));
    }

    record ZoneDrafts(
            @NotNull @Size(max = 30) List<@NotNull @Valid ZoneDraft> zones,
            @Nullable @Valid TriedPlace place) {}

    /// The places of a [ZoneForm].
    record ZoneDraft(
            @NotNull @Size(max = 250) List<@NotNull String> countries,
            @NotNull @Size(max = 200) List<@NotNull @Size(max = 200) String> postalCodes) {

        /// A draft may have no name yet, so its index tells it from the others.
        private DeliveryZone zone(int index) {
            var entries =
                    postalCodes.stream()
                            .flatMap(it -> format().range(it).stream())
                            .map(PostalCodeRange::entry);
            return new DeliveryZone(
                    String.valueOf(index), countries, entries.toList(), List.of(), null);
        }

        private List<PostalCodeReading> readings() {
            return postalCodes.stream().map(this::reading).toList();
        }

        private PostalCodeReading reading(String typed) {
            var range = format().range(typed).orElse(null);
            return new PostalCodeReading(
                    typed, range, range == null ? null : format().levelOf(range));
        }

        private PostalCodeFormat format() {
            return PostalCodeFormat.of(countries.size() == 1 ? countries.getFirst() : "");
        }
    }

    record TriedPlace(
            @NotNull @Size(max = 2) String country, @Nullable @Size(max = 20) String postalCode) {

        private PlacePreview in(Tariff tariff, List<DeliveryZone> zones) {
            var typed = Objects.requireNonNullElse(postalCode, "");
            if (PostalCodeFormat.existsIn(country)
                    && PostalCodeFormat.of(country).normalize(typed).isEmpty()) {
                return new PlacePreview(false, null);
            }
            return new PlacePreview(
                    true, tariff.zoneAt(country, typed).map(zones::indexOf).orElse(null));
        }
    }

    /// @param zones in the order of the request
    record ZonesPreview(List<ZonePreview> zones, @Nullable PlacePreview place) {}

    /// @param conflictsWith the index of a zone that overlaps this one, where neither is narrower
    record ZonePreview(List<PostalCodeReading> postalCodes, @Nullable Integer conflictsWith) {}

    /// `range` and `level` are absent if the entry is not understood.
    record PostalCodeReading(
            String typed,
            @Nullable PostalCodeRange range,
            PostalCodeFormat.@Nullable Level level) {}

    /// @param valid whether a customer could give this postal code
    /// @param zone the index of its zone; absent if an order would be refused
    record PlacePreview(boolean valid, @Nullable Integer zone) {}
}
