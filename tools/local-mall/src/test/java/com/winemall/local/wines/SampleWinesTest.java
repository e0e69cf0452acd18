package com.winemall.local.wines;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.country.Country;
import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

class SampleWinesTest {

    private static final JsonMapper JSON =
            JsonMapper.builder().enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();
    private static final List<SampleWine> WINES = SampleWine.all();
    private static final List<ProductRequest> PRODUCTS =
            WINES.stream()
                    .map(wine -> JSON.treeToValue(wine.product(), ProductRequest.class))
                    .toList();

    @Test
    void the_sample_wines_have_all_types() {
        assertThat(PRODUCTS).hasSizeGreaterThanOrEqualTo(64);
        assertThat(PRODUCTS).extracting(ProductRequest::type).contains(WineStyle.values());
        assertThat(PRODUCTS.stream().map(ProductRequest::country).distinct())
                .hasSizeGreaterThanOrEqualTo(12);
        assertThat(PRODUCTS).extracting(ProductRequest::initialStock).contains(6, 600);
    }

    @Test
    void some_names_are_as_long_as_in_a_merchants_list() {
        assertThat(PRODUCTS).anyMatch(it -> it.producer().length() + it.name().length() > 90);
    }

    @Test
    void every_sample_wine_is_unique() {
        assertThat(WINES).extracting(SampleWine::key).doesNotHaveDuplicates();
        assertThat(PRODUCTS)
                .extracting(product ->
                        product.name() + " " + product.vintage() + " " + product.bottleMl())
                .doesNotHaveDuplicates();
    }

    @Test
    void every_sample_wine_is_a_valid_product() {
        assertThat(WINES)
                .extracting(SampleWine::key)
                .allSatisfy(key -> assertThat(key).matches("[a-z0-9]+(-[a-z0-9]+)*"));
        assertThat(PRODUCTS).allSatisfy(SampleWinesTest::isAccepted);
    }

    @Test
    void a_wine_with_a_reorder_point_has_a_stock_managers_address() {
        assertThat(PRODUCTS)
                .filteredOn(product -> product.reorderQuantity() != null)
                .isNotEmpty()
                .allSatisfy(product -> {
                    assertThat(product.reorderQuantity()).isPositive();
                    assertThat(product.reorderPoint()).isBetween(1, product.initialStock());
                    assertThat(product.stockManagerEmail()).endsWith("@winemall.local");
                });
        assertThat(PRODUCTS)
                .filteredOn(product -> product.reorderQuantity() == null)
                .extracting(ProductRequest::reorderPoint)
                .containsOnlyNulls();
    }

    @Test
    void an_advertised_wine_has_an_ad_managers_address() {
        assertThat(PRODUCTS)
                .filteredOn(product -> Boolean.TRUE.equals(product.advertised()))
                .isNotEmpty()
                .extracting(ProductRequest::adManagerEmail)
                .allSatisfy(email -> assertThat(email).endsWith("@winemall.local"));
    }

    @Test
    void absent_fields_are_not_written() {
        var krug =
                WINES.stream()
                        .filter(wine -> wine.key().equals("krug-grande-cuvee-171"))
                        .findFirst()
                        .orElseThrow();

        assertThat(krug.product().propertyNames())
                .containsExactlyInAnyOrder(
                        "name",
                        "producer",
                        "type",
                        "country",
                        "region",
                        "grapes",
                        "nonVintage",
                        "abv",
                        "price",
                        "initialStock",
                        "description",
                        "nameKo",
                        "producerKo",
                        "descriptionKo");
    }

    @ParameterizedTest
    @CsvSource({"FR, descriptionFr, descriptionDe", "AT, descriptionDe, descriptionFr"})
    void a_country_gets_each_description_in_its_own_language_only(
            String country, String own, String other) {
        var translation = new SampleTranslation(new Country(country));

        assertThat(WINES)
                .map(wine -> translation.product(wine.key(), wine.product()))
                .allSatisfy(
                        it -> assertThat(it.propertyNames()).contains(own).doesNotContain(other));
    }

    @Test
    void korea_gets_the_wines_as_they_are_listed() {
        var translation = new SampleTranslation(Country.KOREA);

        assertThat(WINES)
                .allSatisfy(wine ->
                        assertThat(translation.product(wine.key(), wine.product()))
                                .hasToString(wine.product().toString()));
    }

    private static void isAccepted(ProductRequest product) {
        assertThat(product.name()).isNotBlank().hasSizeLessThanOrEqualTo(200);
        assertThat(product.producer()).isNotBlank().hasSizeLessThanOrEqualTo(200);
        assertThat(product.type()).isNotNull();
        assertThat(product.country()).isNotBlank().hasSizeLessThanOrEqualTo(100);
        assertThat(product.region()).isNotBlank().hasSizeLessThanOrEqualTo(100);
        assertThat(product.grapes())
                .hasSizeBetween(1, 20)
                .doesNotHaveDuplicates()
                .allSatisfy(grape -> assertThat(grape).isNotBlank().hasSizeLessThanOrEqualTo(60));
        assertThat(product.nonVintage() == null).isEqualTo(product.vintage() != null);
        if (product.vintage() != null) {
            assertThat(product.vintage()).isBetween(1900, 2026);
        }
        assertThat(product.abv()).isBetween(BigDecimal.ZERO, new BigDecimal(60));
        assertThat(product.price()).isBetween(1L, 1_000_000_000L);
        assertThat(product.price() % 100).isZero();
        assertThat(product.initialStock()).isBetween(6, 600);
        assertThat(product.description()).isNotBlank().hasSizeLessThanOrEqualTo(4000);
        assertThat(List.of(product.nameKo(), product.producerKo(), product.descriptionKo()))
                .allSatisfy(text -> assertThat(text).containsPattern("[가-힣]"));
    }
}
