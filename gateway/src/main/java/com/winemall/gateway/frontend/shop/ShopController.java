package com.winemall.gateway.frontend.shop;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.contracts.LocalizedText;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.delivery.DeliveryZone;
import com.winemall.settings.installation.TrialMode;
import com.winemall.settings.law.LegalFiles;
import com.winemall.settings.sections.Branding;
import com.winemall.settings.sections.ContentPages.ContentPage;
import com.winemall.settings.sections.LegalText;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Mono;

/// Serves the business details, terms of sale, privacy policy and content pages. The gateway serves
/// them itself, so they stay available during a service outage.
@RestController
class ShopController {

    static final CacheControl FOREVER =
            CacheControl.maxAge(Duration.ofDays(365)).cachePublic().immutable();

    private final LegalFiles terms;
    private final LegalFiles privacy;
    private final CurrentSettings settings;
    private final PublishedFileCache published;
    private final Supplier<ShopView> view;

    ShopController(
            ShopProperties properties,
            CurrentSettings settings,
            PublishedFileCache published,
            TrialMode trial) {
        this.settings = settings;
        this.published = published;
        this.terms = LegalFiles.read("terms", properties.texts());
        this.privacy = LegalFiles.read("privacy", properties.texts());
        this.view =
                settings.derive(shop ->
                        ShopView.of(
                                shop,
                                trial,
                                inForce(shop.texts().terms(), terms),
                                inForce(shop.texts().privacy(), privacy)));
    }

    @Operation(
            summary = "Retrieve the shop",
            description =
                    """
                    Returns the shop's business details, branding, currency, languages, legal text
                    versions, and launch and trial status. Business details may be missing until the
                    shop opens.
                    """)
    @PermitAll
    @GetMapping("/api/shop")
    ShopView seller() {
        return view.get();
    }

    /// This is a bean because `HtmlDocumentRenderer` embeds it in the HTML of the pages.
    @Bean
    Supplier<ShopView> shopView() {
        return view;
    }

    /// @param version the version to retrieve; defaults to the current one
    @Operation(
            summary = "Retrieve the terms of sale",
            description = "Returns 404 `NOT_FOUND` for a version not listed in `versions`.")
    @PermitAll
    @GetMapping("/api/shop/terms")
    Mono<LegalTextView> terms(@RequestParam(required = false) @Nullable String version) {
        return viewOf("TERMS", settings.get().texts().terms(), terms, version);
    }

    /// @param version the version to retrieve; defaults to the current one
    @Operation(
            summary = "Retrieve the privacy policy",
            description = "Returns 404 `NOT_FOUND` for a version not listed in `versions`.")
    @PermitAll
    @GetMapping("/api/shop/privacy")
    Mono<LegalTextView> privacy(@RequestParam(required = false) @Nullable String version) {
        return viewOf("PRIVACY", settings.get().texts().privacy(), privacy, version);
    }

    /// @param slug the page's slug
    @Operation(
            summary = "Retrieve a content page",
            description = "Returns 404 `NOT_FOUND` for a slug not listed by `GET /api/shop`.")
    @PermitAll
    @GetMapping("/api/shop/pages/{slug}")
    ContentPage page(@PathVariable String slug) {
        return settings.get()
                .content()
                .find(slug)
                .orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
    }

    @Operation(
            summary = "Retrieve the delivery rates",
            description = "Returns the delivery zones with their prices. A flat rate is one zone.")
    @PermitAll
    @GetMapping("/api/shop/delivery")
    DeliveryRates deliveryRates() {
        var delivery = settings.get().delivery();
        return new DeliveryRates(
                delivery.offered() ? delivery.tariff().zones() : List.of(),
                delivery.days(),
                settings.get().pickup().offered());
    }

    /// @param name the image's file name
    @Operation(
            summary = "Download a shop image",
            description =
                    """
                    Returns the logo, the home page image, a notice's artwork or a sale's
                    image. The response can be cached indefinitely. An unknown name returns 404
                    `NOT_FOUND`.
                    """)
    @PermitAll
    @GetMapping(
            path = Branding.PICTURES + "{name}",
            produces = {MediaType.IMAGE_JPEG_VALUE, MediaType.IMAGE_PNG_VALUE})
    Mono<ResponseEntity<byte[]>> picture(@PathVariable String name) {
        return published
                .picture(name)
                .map(picture ->
                        ResponseEntity.ok()
                                .cacheControl(FOREVER)
                                .contentType(MediaType.parseMediaType(picture.type()))
                                .body(picture.content()));
    }

    private static String inForce(@Nullable LegalText text, LegalFiles files) {
        return text == null ? files.current() : text.version();
    }

    /// The versions that were published in the console come before those of the files.
    ///
    /// @param text the text published in the console; null if there is none
    /// @param requested the requested version; null for the current one
    private Mono<LegalTextView> viewOf(
            String section,
            @Nullable LegalText text,
            LegalFiles files,
            @Nullable String requested) {
        var version = requested == null ? inForce(text, files) : requested;
        List<String> versions = new ArrayList<>();
        var wording = Mono.justOrEmpty(files.versions().get(version));
        if (text != null) {
            versions.add(text.version());
            versions.addAll(text.earlierVersions());
            if (versions.contains(version)) {
                wording =
                        version.equals(text.version())
                                ? Mono.just(text.text())
                                : published.text(section, version);
            }
        }
        versions.addAll(files.versions().descendingKeySet());
        return wording.map(it -> new LegalTextView(version, versions, it))
                .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND)));
    }

    /// The shop's delivery rates.
    ///
    /// @param zones the zones; the narrowest that contains an address applies. Empty if the shop
    ///   does not deliver
    /// @param days the longest domestic delivery time, in working days; absent if none is stated
    /// @param pickup whether pick-up is offered
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record DeliveryRates(List<DeliveryZone> zones, @Nullable Integer days, boolean pickup) {}

    /// A version of the terms of sale or privacy policy.
    ///
    /// @param version the version of this text
    /// @param versions all versions, newest first
    /// @param text the text in each language
    record LegalTextView(String version, List<String> versions, LocalizedText text) {}
}
