package com.winemall.product.catalogue;

import com.winemall.product.wine.FoodInformation;
import com.winemall.product.wine.WineType;
import com.winemall.settings.CurrentSettings;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/// Lets the form for a new wine warn staff while they fill it in.
@Tag(name = "Product")
@RestController
class FoodInformationController {

    private final CurrentSettings settings;

    FoodInformationController(CurrentSettings settings) {
        this.settings = settings;
    }

    @Operation(
            summary = "Check a draft's food information",
            description =
                    """
                    Returns the `missingFoodInformation` that a new product would have.
                    """)
    @RolesAllowed("ADMIN")
    @GetMapping("/api/products/food-information/missing")
    List<FoodInformation> listMissing(Draft draft) {
        if (!settings.get().law().demandsFoodInformation()) {
            return List.of();
        }
        return FoodInformation.missing(
                draft.type() == WineType.GOODS,
                draft.vintage(),
                Boolean.TRUE.equals(draft.nonVintage()),
                Objects.requireNonNullElse(draft.filled(), List.<String>of())::contains);
    }

    /// A product that has not been saved.
    ///
    /// @param type the product type
    /// @param vintage the vintage year
    /// @param nonVintage whether the wine is a blend of vintages
    /// @param filled the names of the fields that have a value, such as `abv`
    record Draft(
            @Nullable WineType type,
            @Nullable Integer vintage,
            @Nullable Boolean nonVintage,
            @Nullable List<String> filled) {}
}
