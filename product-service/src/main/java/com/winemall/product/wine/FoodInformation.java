package com.winemall.product.wine;

import com.winemall.settings.law.ConsumerLaw;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The food information that EU law requires of a wine before purchase (Regulation 1169/2011,
/// article 14; Regulation 2021/2117).
public enum FoodInformation {
    ALLERGENS(false, "allergens"),
    ALCOHOL(false, "abv"),
    RESPONSIBLE_BUSINESS(false, "responsibleBusiness"),
    INGREDIENTS(true, "ingredients"),
    ENERGY(true, "energyKj", "energyKcal"),
    /// The wine's page declares the other nutrients as negligible.
    NUTRIENTS(true, "carbohydrate", "sugars");

    private final boolean isOnlyForRecentWine;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<String> fields;

    FoodInformation(boolean isOnlyForRecentWine, String... fields) {
        this.isOnlyForRecentWine = isOnlyForRecentWine;
        this.fields = List.of(fields);
    }

    /// A non-vintage wine counts as recent, and a text counts in any language.
    ///
    /// @param isFilled whether the field with this API name has a value
    public static List<FoodInformation> missing(
            boolean isGoods,
            @Nullable Integer vintage,
            boolean nonVintage,
            Predicate<String> isFilled) {
        boolean isRecent =
                nonVintage
                        || (vintage != null
                                && vintage >= ConsumerLaw.FIRST_VINTAGE_WITH_INGREDIENTS);
        return Stream.of(values())
                .filter(it -> !isGoods && (isRecent || !it.isOnlyForRecentWine))
                .filter(it ->
                        it.fields.stream()
                                .anyMatch(field ->
                                        Translations.namesOf(field).stream().noneMatch(isFilled)))
                .toList();
    }

    public static List<FoodInformation> missing(Wine wine, Translations translations) {
        Map<String, @Nullable Object> values = new HashMap<>(translations.fields());
        values.put("allergens", wine.allergens());
        values.put("abv", wine.abv());
        values.put("responsibleBusiness", wine.responsibleBusiness());
        values.put("ingredients", wine.ingredients());
        values.put("energyKj", wine.energyKj());
        values.put("energyKcal", wine.energyKcal());
        values.put("carbohydrate", wine.carbohydrate());
        values.put("sugars", wine.sugars());
        return missing(
                wine.type() == WineType.GOODS,
                wine.vintage(),
                wine.nonVintage(),
                field -> !Objects.toString(values.get(field), "").isBlank());
    }
}
