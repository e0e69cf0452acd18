package com.winemall.local.wines;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// The request bodies of a new mall's case discount and mixed cases.
///
/// @param wineIds the ID of each [SampleWine] by its key
record SampleDiscounts(Map<String, String> wineIds, SampleTranslation translation) {

    /// The rule names the sample wines, so that the wines of demos and benchmarks keep their
    /// prices.
    Map<String, Object> caseDiscount() {
        return Map.of(
                "name",
                text(
                        "case-discount.name",
                        "10 % off any twelve",
                        "10 % de remise dès douze bouteilles",
                        "12병 이상 10% 할인"),
                "percent",
                10,
                "minimumBottles",
                12,
                "wines",
                Map.of(
                        "types",
                        List.of(),
                        "productIds",
                        wineIds.values().stream().sorted().toList()));
    }

    Map<String, Object> redCase() {
        return Map.of(
                "name",
                        text(
                                "red-case.name",
                                "Everyday reds",
                                "Rouges de tous les jours",
                                "데일리 레드 세트"),
                "description",
                        text(
                                "red-case.description",
                                "Two bottles each from the Rhône, Abruzzo and Mendoza.",
                                "Deux bouteilles du Rhône, deux des Abruzzes et deux de Mendoza.",
                                "론, 아브루초, 멘도사의 레드 와인을 두 병씩 담았습니다."),
                "price", translation.price(159_000),
                "parts",
                        parts(
                                2,
                                "guigal-cotes-du-rhone-2018",
                                "masciarelli-montepulciano-2020",
                                "terrazas-reserva-malbec-2020"));
    }

    Map<String, Object> sparklingCase() {
        return Map.of(
                "name",
                        text(
                                "sparkling-case.name",
                                "Celebration trio",
                                "Trio de fête",
                                "축하 선물 3종 세트"),
                "description",
                        text(
                                "sparkling-case.description",
                                "Three sparkling wines to give as a gift, from France, Italy and England.",
                                "Trois vins effervescents à offrir, de France, d’Italie et d’Angleterre.",
                                "프랑스, 이탈리아, 영국의 스파클링 와인 세 병을 선물용으로 담았습니다."),
                "price", translation.price(229_000),
                "parts",
                        parts(
                                1,
                                "bollinger-special-cuvee",
                                "ca-del-bosco-cuvee-prestige",
                                "nyetimber-classic-cuvee"));
    }

    private List<Map<String, Object>> parts(int quantity, String... keys) {
        return Stream.of(keys)
                .map(key ->
                        Map.<String, Object>of(
                                "productId",
                                Objects.requireNonNull(wineIds.get(key), key),
                                "quantity",
                                quantity))
                .toList();
    }

    private Map<String, String> text(String key, String en, String fr, String ko) {
        return translation.text(key, Map.of("en", en, "fr", fr, "ko", ko));
    }
}
