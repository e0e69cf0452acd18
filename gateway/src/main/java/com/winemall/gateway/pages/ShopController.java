package com.winemall.gateway.pages;

import com.winemall.settings.ConsumerLaw;
import com.winemall.settings.Merchant;
import com.winemall.settings.ShopCurrency;
import com.winemall.settings.Trial;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.security.SecurityRequirements;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/// Serves what the law requires a shop to show: the seller, the terms of sale and the privacy
/// policy. The gateway answers these requests itself, so that they work while any service is down.
@RestController
class ShopController {

    private final LegalText terms;
    private final LegalText privacy;
    private final ShopView view;

    ShopController(
            ShopSettings settings,
            Merchant merchant,
            ConsumerLaw law,
            ShopCurrency currency,
            Trial trial) {
        this.terms = LegalText.read("terms", settings.texts());
        this.privacy = LegalText.read("privacy", settings.texts());
        this.view =
                ShopView.of(
                        merchant.require(law),
                        law,
                        currency,
                        trial,
                        terms.current(),
                        privacy.current());
    }

    @Operation(summary = "Get the seller and the terms under which the shop sells")
    @SecurityRequirements
    @GetMapping("/api/shop")
    ShopView seller() {
        return view;
    }

    /// This is a bean because [PageRoutes] embeds it in the HTML of the pages.
    @Bean
    ShopView shopView() {
        return view;
    }

    @Operation(summary = "Get the terms of sale")
    @SecurityRequirements
    @GetMapping("/api/shop/terms")
    LegalTextView terms(@RequestParam(required = false) @Nullable String version) {
        return viewOf(terms, version);
    }

    @Operation(summary = "Get the privacy policy")
    @SecurityRequirements
    @GetMapping("/api/shop/privacy")
    LegalTextView privacy(@RequestParam(required = false) @Nullable String version) {
        return viewOf(privacy, version);
    }

    /// @param wanted null for the version in force
    private static LegalTextView viewOf(LegalText text, @Nullable String wanted) {
        var version = wanted == null ? text.current() : wanted;
        var translations = text.versions().get(version);
        if (translations == null) {
            throw new ResponseStatusException(HttpStatus.NOT_FOUND);
        }
        return new LegalTextView(
                version, List.copyOf(text.versions().descendingKeySet()), translations);
    }

    /// @param versions newest first
    record LegalTextView(String version, List<String> versions, LegalText.Translations text) {}
}
