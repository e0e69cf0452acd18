package com.winemall.local.wines;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.local.country.Country;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Adapts the samples to a country: their prices, and the texts that `samples/LANGUAGE.properties`
/// has. A mall gets only the file of its own language.
final class SampleTranslation {

    private final Country country;
    private final String language;
    private final Properties texts = new Properties();

    SampleTranslation(Country country) {
        this.country = country;
        this.language = country.language();
        try (var file = getClass().getResourceAsStream("/samples/" + language + ".properties")) {
            if (file != null) {
                texts.load(new InputStreamReader(file, UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    long price(long won) {
        return country.price(won);
    }

    Optional<String> find(String key) {
        return Optional.ofNullable(texts.getProperty(key));
    }

    /// Returns a text by language, including that of the country.
    Map<String, String> text(String key, Map<String, String> byLanguage) {
        Map<String, String> text = new HashMap<>(byLanguage);
        find(key).ifPresent(it -> text.put(language, it));
        return text;
    }

    /// Returns the body of `POST /api/products` for the country.
    JsonNode product(String key, JsonNode original) {
        var product = (ObjectNode) original.deepCopy();
        product.put("price", price(original.get("price").asLong()));
        var suffix = language.substring(0, 1).toUpperCase(Locale.ROOT) + language.substring(1);
        for (var field : List.of("name", "description")) {
            find(key + "." + field).ifPresent(it -> product.put(field + suffix, it));
        }
        return product;
    }
}
