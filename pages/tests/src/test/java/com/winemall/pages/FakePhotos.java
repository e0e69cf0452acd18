package com.winemall.pages;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.http.MediaType;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;
import reactor.core.publisher.Mono;

/// Photos of the wines of the [FakeShop]. In their addresses, numbers from 1 replace the hashes.
final class FakePhotos {

    private static final String PATH = "/api/products/{id}/photo";

    final List<byte[]> received = new CopyOnWriteArrayList<>();

    private final Map<String, Map<String, Object>> wines;

    FakePhotos(Map<String, Map<String, Object>> wines) {
        this.wines = wines;
    }

    RouterFunction<ServerResponse> routes() {
        return RouterFunctions.route()
                .PUT(PATH, this::replace)
                .DELETE(PATH, this::remove)
                .GET(PATH + "/{number}", this::photo)
                .build();
    }

    private Mono<ServerResponse> replace(ServerRequest request) {
        return request.bodyToMono(byte[].class)
                .flatMap(photo -> {
                    received.add(photo);
                    wines.get(request.pathVariable("id"))
                            .put("photo", request.path() + "/" + received.size());
                    return ServerResponse.noContent().build();
                });
    }

    private Mono<ServerResponse> remove(ServerRequest request) {
        wines.get(request.pathVariable("id")).put("photo", null);
        return ServerResponse.noContent().build();
    }

    private Mono<ServerResponse> photo(ServerRequest request) {
        int number = Integer.parseInt(request.pathVariable("number"));
        return ServerResponse.ok()
                .contentType(MediaType.IMAGE_JPEG)
                .bodyValue(received.get(number - 1));
    }
}
