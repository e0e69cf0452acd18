package com.winemall.pages;

import org.springframework.http.MediaType;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;

import reactor.core.publisher.Mono;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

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
                .POST(PATH + "s", this::add)
                .POST(PATH + "/{number}/first", this::putFirst)
                .DELETE(PATH + "/{number}", this::remove)
                .GET(PATH + "/{number}", this::photo)
                .build();
    }

    private Mono<ServerResponse> add(ServerRequest request) {
        return request.bodyToMono(byte[].class)
                .flatMap(photo -> {
                    received.add(photo);
                    var address =
                            PATH.replace("{id}", request.pathVariable("id"))
                                    + "/"
                                    + received.size();
                    return change(request, photos -> photos.add(address));
                });
    }

    private Mono<ServerResponse> putFirst(ServerRequest request) {
        var address = request.path().replace("/first", "");
        return change(
                request,
                photos -> {
                    photos.remove(address);
                    photos.addFirst(address);
                });
    }

    private Mono<ServerResponse> remove(ServerRequest request) {
        return change(request, photos -> photos.remove(request.path()));
    }

    private Mono<ServerResponse> change(ServerRequest request, Consumer<List<Object>> change) {
        var wine = wines.get(request.pathVariable("id"));
        List<Object> photos = new ArrayList<>((List<?>) wine.get("photos"));
        change.accept(photos);
        wine.put("photos", photos);
        wine.put("photo", photos.isEmpty() ? null : photos.getFirst());
        return ServerResponse.noContent().build();
    }

    private Mono<ServerResponse> photo(ServerRequest request) {
        int number = Integer.parseInt(request.pathVariable("number"));
        return ServerResponse.ok()
                .contentType(MediaType.IMAGE_JPEG)
                .bodyValue(received.get(number - 1));
    }
}
