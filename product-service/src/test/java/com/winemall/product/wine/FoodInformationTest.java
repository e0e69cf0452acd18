package com.winemall.product.wine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FoodInformationTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    2019 | false | name                                 | [ALLERGENS, ALCOHOL, RESPONSIBLE_BUSINESS]
                    2023 | false | allergens abv responsibleBusiness    | []
                    2023 | false | allergensKo abv responsibleBusiness  | []
                         | false | allergens abv responsibleBusiness    | []
                    2024 | false | allergens abv responsibleBusiness    | [INGREDIENTS, ENERGY, NUTRIENTS]
                         | true  | allergens abv responsibleBusiness    | [INGREDIENTS, ENERGY, NUTRIENTS]
                    2025 | false | allergens abv responsibleBusiness ingredients energyKj sugars | [ENERGY, NUTRIENTS]
                    2025 | false | allergens abv responsibleBusiness ingredients energyKj energyKcal carbohydrate sugars | []
                    """)
    void recent_wines_need_ingredients_and_nutrition_too(
            @Nullable Integer vintage, boolean nonVintage, String filled, String missing) {
        assertThat(
                        FoodInformation.missing(
                                false, vintage, nonVintage, List.of(filled.split(" "))::contains))
                .hasToString(missing);
    }

    @Test
    void other_goods_need_none() {
        assertThat(FoodInformation.missing(true, null, false, _ -> false)).isEmpty();
    }
}
