package com.winemall.product;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.imageio.ImageIO;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.client.RestTestClient;
import tools.jackson.databind.JsonNode;

/// Creates and changes wines over HTTP.
final class Wines {

    private final RestTestClient http;
    private final String admin;

    Wines(RestTestClient http, String admin) {
        this.http = http;
        this.admin = admin;
    }

    ProductId add(int units) {
        return add(Map.of("initialStock", units));
    }

    /// @param special fields that differ from the defaults
    ProductId add(Map<String, Object> special) {
        Map<String, Object> wine = new HashMap<>();
        wine.put("name", "Clos de Test " + UUID.randomUUID());
        wine.put("producer", "Domaine Test");
        wine.put("type", "RED");
        wine.put("country", "France");
        wine.put("region", "Bourgogne");
        wine.put("grapes", List.of("Pinot Noir"));
        wine.put("abv", 13.5);
        wine.put("price", 45_000);
        wine.put("initialStock", 10);
        wine.putAll(special);
        return post(wine)
                .expectStatus()
                .isCreated()
                .returnResult(Added.class)
                .getResponseBody()
                .id();
    }

    RestTestClient.ResponseSpec post(Object wine) {
        return http.post()
                .uri("/api/products")
                .header("Authorization", "Bearer " + admin)
                .contentType(MediaType.APPLICATION_JSON)
                .body(wine)
                .exchange();
    }

    RestTestClient.ResponseSpec change(ProductId wine, Object change) {
        return http.patch()
                .uri("/api/products/{id}", wine)
                .header("Authorization", "Bearer " + admin)
                .contentType(MediaType.APPLICATION_JSON)
                .body(change)
                .exchange();
    }

    /// Gives a wine its own photo.
    RestTestClient.ResponseSpec photograph(ProductId wine, byte[] photo) {
        return http.put()
                .uri("/api/products/{id}/photo", wine)
                .header("Authorization", "Bearer " + admin)
                .contentType(MediaType.IMAGE_PNG)
                .body(photo)
                .exchange();
    }

    /// A black square.
    ///
    /// @param format `png`, `jpg` or another one of Java's
    static byte[] photo(String format, int side) {
        var file = new ByteArrayOutputStream();
        try {
            ImageIO.write(
                    new BufferedImage(side, side, BufferedImage.TYPE_BYTE_GRAY), format, file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file.toByteArray();
    }

    RestTestClient.ResponseSpec receive(ProductId wine, int quantity, String reference) {
        return receive(wine, Map.of("quantity", quantity, "reference", reference));
    }

    RestTestClient.ResponseSpec receiveFor(
            SaleId sale, ProductId wine, int quantity, String reference) {
        return receive(
                wine,
                Map.of("quantity", quantity, "reference", reference, "saleId", sale.toString()));
    }

    private RestTestClient.ResponseSpec receive(ProductId wine, Map<String, Object> receipt) {
        return http.post()
                .uri("/api/products/{id}/receipts", wine)
                .header("Authorization", "Bearer " + admin)
                .contentType(MediaType.APPLICATION_JSON)
                .body(receipt)
                .exchange();
    }

    JsonNode get(ProductId wine) {
        return http.get()
                .uri("/api/products/{id}", wine)
                .exchange()
                .expectStatus()
                .isOk()
                .returnResult(JsonNode.class)
                .getResponseBody();
    }

    LocalizedText title(ProductId wine) {
        var shown = get(wine);
        return LocalizedText.of(shown.get("title").asString(), shown.get("titleKo").asString());
    }

    Stock stock(ProductId wine) {
        return http.get()
                .uri("/api/products/{id}/stock", wine)
                .header("Authorization", "Bearer " + admin)
                .exchange()
                .expectStatus()
                .isOk()
                .returnResult(Stock.class)
                .getResponseBody();
    }

    void assertInvariantsHold() {
        http.get()
                .uri("/audit/checks")
                .header("Authorization", "Bearer " + admin)
                .exchange()
                .expectStatus()
                .isOk()
                .expectBody()
                .jsonPath("$[?(@.holds == false)]")
                .isEmpty();
    }

    record Added(ProductId id) {}

    record Stock(
            ProductId productId,
            int onHand,
            int held,
            int allotted,
            int available,
            int waiting,
            long movementsTotal,
            long drift) {}
}
