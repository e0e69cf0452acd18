package com.winemall.product.imports.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.product.imports.columns.QuestionResolver;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FoodInformationTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    2019,PUBLISHED,,13,Cave Lyon,,,,,                       | 1
                    2019,DRAFT,,,,,,,,                                      | 0
                    2023,PUBLISHED,Sulphites,13,Cave Lyon,,,,,              | 0
                    2023,PUBLISHED,Sulphites,,Cave Lyon,,,,,                | 1
                    2023,PUBLISHED,Sulphites,13,,,,,,                       | 1
                    2024,PUBLISHED,Sulphites,13,Cave Lyon,,318,76,1,0       | 1
                    2024,PUBLISHED,Sulphites,13,Cave Lyon,Grapes,318,,1,0   | 1
                    2024,PUBLISHED,Sulphites,13,Cave Lyon,Grapes,318,76,,0  | 1
                    2024,PUBLISHED,Sulphites,13,Cave Lyon,Grapes,318,76,1,  | 1
                    2024,PUBLISHED,Sulphites,13,Cave Lyon,Grapes,318,76,1,0 | 0
                    NV,PUBLISHED,Sulphites,13,Cave Lyon,,,,,                | 1
                    """)
    void the_preview_counts_wines_that_would_be_published_without_it(String cells, int count) {
        var file =
                "producer,type,country,price,name,vintage,status,allergens,abv,responsibleBusiness,ingredients,energyKj,energyKcal,carbohydrate,sugars\n"
                        + "Exemple,Red,France,12.50,Les Geais,"
                        + cells;

        var preview =
                new PlannedLists("EUR").preview(file, new QuestionResolver(Map.of(), Map.of()));

        assertThat(preview.created()).isEqualTo(1);
        assertThat(preview.withoutFoodInformation()).isEqualTo(count);
    }
}
