package com.winemall.pages;

import org.springframework.web.reactive.function.server.ServerResponse;

import reactor.core.publisher.Mono;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The preview of a file's columns, as the imports of the [FakeShop] answer it.
final class FakeColumns {

    private FakeColumns() {}

    /// The file has a column for each field, in their order, and then the column `Note`.
    static Mono<ServerResponse> of(String... fields) {
        var titles = Stream.concat(Stream.of(fields), Stream.of("Note")).toList();
        return FakeShop.json(
                Map.of(
                        "titleRow",
                        1,
                        "rows",
                        3,
                        "remembered",
                        false,
                        "fields",
                        Stream.of(fields)
                                .map(it ->
                                        Map.of(
                                                "name",
                                                it,
                                                "required",
                                                true,
                                                "column",
                                                titles.indexOf(it) + 1))
                                .toList(),
                        "columns",
                        titles.stream()
                                .map(it ->
                                        Map.of(
                                                "number",
                                                titles.indexOf(it) + 1,
                                                "title",
                                                it,
                                                "examples",
                                                List.of("first " + it, "second " + it)))
                                .toList(),
                        "topRows",
                        List.of(Map.of("number", 1, "text", String.join(" · ", titles)))));
    }
}
