package com.winemall.product.discounts;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.PriceTerms.Part;
import com.winemall.product.wine.Wine;
import com.winemall.starter.web.input.StrictBody;
import com.winemall.starter.web.input.TextForm;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A request to create or replace a mixed case.
///
/// @param name the case name
/// @param description the case description
/// @param picture the image name returned by `POST /api/settings/pictures`
/// @param price the price of one case, in minor units of the shop's currency; at most the price of
///   its wines as singles
/// @param parts the wines in one case, each listed once, with at least 2 units in all
/// @param archived whether the case is taken off sale; false by default
record NewMixedCase(
        @NotNull @Valid DiscountName name,
        @Nullable @Valid MixedCaseDescription description,
        @Nullable @Size(max = 80) String picture,
        @Min(1) @Max(Wine.PRICE_MAX) long price,
        @NotNull @Size(min = 1, max = 12) List<@NotNull @Valid NewMixedCasePart> parts,
        @Nullable Boolean archived)
        implements StrictBody {

    private static final int DESCRIPTION_LENGTH_MAX = 2_000;

    NewMixedCase {
        picture = picture == null || picture.isEmpty() ? null : picture;
    }

    MixedCase withId(UUID id) {
        return new MixedCase(
                id,
                name.text(),
                description == null ? null : description.text(),
                picture,
                price,
                parts.stream()
                        .map(it -> new Part(new ProductId(it.productId()), it.quantity()))
                        .toList(),
                Boolean.TRUE.equals(archived));
    }

    /// A mixed case's description, by language.
    ///
    /// @param ko the Korean text
    /// @param en the English text
    /// @param others the text in other languages, by language code
    record MixedCaseDescription(
            @Nullable @Size(max = DESCRIPTION_LENGTH_MAX) String ko,
            @Nullable @Size(max = DESCRIPTION_LENGTH_MAX) String en,
            @JsonAnySetter @Schema(hidden = true)
                    Map<String, @Size(max = DESCRIPTION_LENGTH_MAX) String> others)
            implements TextForm {}

    /// One wine of a new mixed case.
    ///
    /// @param productId the product ID
    /// @param quantity the number of units in one case
    record NewMixedCasePart(@NotNull UUID productId, @Min(1) @Max(99) int quantity) {}
}
