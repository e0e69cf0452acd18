package com.winemall.product;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.ProductId;
import com.winemall.test.TestTokens;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.client.RestTestClient;
import tools.jackson.databind.JsonNode;

/// The photos, the tasting note, the food pairings and the scores of a wine.
@ProductServiceTest
class WineDetailsIT {

    private final String admin = TestTokens.admin(new CustomerId(UUID.randomUUID()));
    private final RestTestClient http;
    private final Wines wines;

    WineDetailsIT(@LocalServerPort int port) {
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
        this.wines = new Wines(http, admin);
    }

    @Test
    void pairings_and_critics_are_translated_and_stay_until_they_are_replaced() {
        var wine =
                wines.add(
                        Map.of(
                                "tastingNote",
                                "Cassis.",
                                "pairings",
                                List.of("스테이크", "Haggis"),
                                "scores",
                                List.of(
                                        Map.of("critic", "JS", "points", 95),
                                        Map.of(
                                                "critic",
                                                "Jancis Robinson",
                                                "points",
                                                17.5,
                                                "outOf",
                                                20))));

        wines.change(wine, Map.of("tastingNoteKo", "카시스 향."))
                .expectBody()
                .json(
                        """
                        {"tastingNote":"Cassis.","tastingNoteKo":"카시스 향.",
                         "pairings":["스테이크","Haggis"],
                         "scores":[{"critic":"JS","points":95,"outOf":100},
                                   {"critic":"Jancis Robinson","points":17.5,"outOf":20}],
                         "localized":{
                           "en":{"pairings":["Steak","Haggis"],"critics":["James Suckling","Jancis Robinson"]},
                           "ko":{"pairings":["스테이크","Haggis"],"critics":["제임스 서클링","잰시스 로빈슨"]}}}
                        """);
        var emptied = "{\"tastingNote\":null,\"pairings\":[],\"scores\":[]}";
        wines.change(wine, emptied).expectBody().json(emptied);
    }

    @ParameterizedTest
    @ValueSource(strings = {"outOf", "outof"})
    void a_score_above_its_scale_or_with_a_misspelt_scale_changes_nothing(String scale) {
        var wine = wines.add(1);

        wines.change(
                        wine,
                        Map.of("scores", List.of(Map.of("critic", "JR", "points", 21, scale, 20))))
                .expectStatus()
                .isBadRequest();

        assertThat(wines.get(wine).get("scores")).isEmpty();
    }

    @Test
    void photos_are_added_once_and_can_be_put_first_and_removed() {
        var wine = wines.add(1);
        List.of(1, 2, 3, 2).forEach(side -> addPhoto(wine, side).expectStatus().isNoContent());
        var added = photosOf(wine);
        assertThat(added).hasSize(3);
        added.forEach(photo -> http.get().uri(photo).exchange().expectStatus().isOk());

        send(HttpMethod.POST, added.get(2) + "/first").expectStatus().isNoContent();
        assertThat(photosOf(wine)).containsExactly(added.get(2), added.get(0), added.get(1));

        send(HttpMethod.DELETE, added.get(2)).expectStatus().isNoContent();
        send(HttpMethod.DELETE, added.get(2)).expectStatus().isNoContent();
        send(HttpMethod.POST, added.get(2) + "/first").expectStatus().isNotFound();
        assertThat(photosOf(wine)).containsExactly(added.get(0), added.get(1));
        assertThat(wines.get(wine).get("photo").asString()).isEqualTo(added.get(0));
    }

    @Test
    void a_wine_has_at_most_eight_photos_which_are_deleted_with_it() {
        var wine = wines.add(1);
        for (int side = 1; side <= 8; side++) {
            addPhoto(wine, side).expectStatus().isNoContent();
        }
        var photos = photosOf(wine);

        addPhoto(wine, 9).expectBody().jsonPath("$.code").isEqualTo("TOO_MANY_PHOTOS");
        assertThat(photosOf(wine)).isEqualTo(photos);

        send(HttpMethod.DELETE, "/api/products/" + wine).expectStatus().isNoContent();
        http.get().uri(photos.getLast()).exchange().expectStatus().isNotFound();
    }

    private RestTestClient.ResponseSpec addPhoto(ProductId wine, int side) {
        return http.post()
                .uri("/api/products/{id}/photos", wine)
                .header("Authorization", "Bearer " + admin)
                .contentType(MediaType.IMAGE_PNG)
                .body(Wines.photo("png", side))
                .exchange();
    }

    private RestTestClient.ResponseSpec send(HttpMethod method, String path) {
        return http.method(method).uri(path).header("Authorization", "Bearer " + admin).exchange();
    }

    private List<String> photosOf(ProductId wine) {
        return wines.get(wine).get("photos").valueStream().map(JsonNode::asString).toList();
    }
}
