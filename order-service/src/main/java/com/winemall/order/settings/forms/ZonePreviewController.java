package com.winemall.order.settings.forms;

import com.winemall.settings.CurrentSettings;
import com.winemall.settings.delivery.DeliveryZone;
import com.winemall.settings.delivery.PostalCodeFormat;
import com.winemall.settings.delivery.PostalCodeRange;
import com.winemall.settings.delivery.Tariff;
import com.winemall.settings.delivery.VatArea;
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

/// Previews unsaved zones, so that the frontend need not parse postal codes.
@Tag(name = "Settings")
@RestController
class ZonePreviewController {

    private final CurrentSettings settings;

    ZonePreviewController(CurrentSettings settings) {
        this.settings = settings;
    }

    @Operation(
            summary = "Preview delivery zones",
            description =
                    """
                    Validates draft zones and finds the zone for a test destination, without saving.
                    A postal code pattern without `range` is invalid. `conflictsWith` and
                    `place.zone` are indexes into `zones`.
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
        var vatArea = VatArea.of(settings.get().region().country());
        List<ZonePreview> previews = new ArrayList<>();
        for (int i = 0; i < zones.size(); i++) {
            var conflict =
                    Optional.of(zones.get(i))
                            .filter(usable::contains)
                            .flatMap(tariff::inConflictWith);
            previews.add(
                    new ZonePreview(
                            body.zones().get(i).readings(),
                            conflict.map(zones::indexOf).orElse(null),
                            vatArea.countriesIn(zones.get(i), tariff)));
        }
        var place = body.place();
        return new ZonesPreview(previews, place == null ? null : place.in(tariff, zones));
    }

    /// A request to preview delivery zones.
    ///
    /// @param zones the zones to validate
    /// @param place an optional destination to match against the zones
    record ZoneDrafts(
            @NotNull @Size(max = 30) List<@NotNull @Valid ZoneDraft> zones,
            @Nullable @Valid TriedPlace place) {}

    /// The area covered by a draft delivery zone.
    ///
    /// @param countries the ISO 3166-1 alpha-2 codes of the destination countries; empty for all
    ///   countries
    /// @param postalCodes the postal code prefixes (`63`) or ranges (`63000..63644`) within one
    ///   country
    record ZoneDraft(
            @NotNull @Size(max = 250) List<@NotNull String> countries,
            @NotNull @Size(max = 200) List<@NotNull @Size(max = 200) String> postalCodes) {

        /// A draft may have no name yet, so its index distinguishes it from the others.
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

        private PostalCodeReading reading(String input) {
            var range = format().range(input).orElse(null);
            return new PostalCodeReading(
                    input, range, range == null ? null : format().levelOf(range));
        }

        private PostalCodeFormat format() {
            return PostalCodeFormat.of(countries.size() == 1 ? countries.getFirst() : "");
        }
    }

    /// A destination to match against draft delivery zones.
    ///
    /// @param country the ISO 3166-1 alpha-2 country code
    /// @param postalCode the postal code
    record TriedPlace(
            @NotNull @Size(max = 2) String country, @Nullable @Size(max = 20) String postalCode) {

        private PlacePreview in(Tariff tariff, List<DeliveryZone> zones) {
            var input = Objects.requireNonNullElse(postalCode, "");
            if (tariff.validPostalCode(country, input).isEmpty()) {
                return new PlacePreview(false, null);
            }
            return new PlacePreview(
                    true, tariff.zoneAt(country, input).map(zones::indexOf).orElse(null));
        }
    }

    /// The result of a delivery zone preview.
    ///
    /// @param zones the result for each zone, in request order
    /// @param place the result for the test destination, if one was given
    record ZonesPreview(List<ZonePreview> zones, @Nullable PlacePreview place) {}

    /// The validation result for one delivery zone.
    ///
    /// @param postalCodes the parsed postal code patterns
    /// @param conflictsWith the zero-based index of an overlapping zone, if neither zone is
    ///   narrower than the other
    /// @param inVatArea the ISO 3166-1 alpha-2 codes of the countries in which the zone has
    ///   destinations inside the shop's VAT area, which are never exports
    record ZonePreview(
            List<PostalCodeReading> postalCodes,
            @Nullable Integer conflictsWith,
            List<String> inVatArea) {}

    /// A parsed postal code pattern.
    ///
    /// @param typed the pattern as entered
    /// @param range the range of codes covered; absent if the pattern is invalid
    /// @param level the pattern type: a prefix, or a UK postcode area, district or sector; absent
    ///   if the pattern is invalid
    record PostalCodeReading(
            String typed,
            @Nullable PostalCodeRange range,
            PostalCodeFormat.@Nullable Level level) {}

    /// The delivery zone that matches a test destination.
    ///
    /// @param valid whether the postal code is valid in a customer's address
    /// @param zone the zero-based index of the matching zone; absent if an order would be rejected
    record PlacePreview(boolean valid, @Nullable Integer zone) {}
}
