package com.winemall.product.catalogue;

import com.winemall.product.ProductProblem;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.security.SecurityRequirements;
import java.time.Duration;
import java.util.UUID;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// The merchant's own photo of a product, which the pages show instead of a drawn bottle.
@RestController
@RequestMapping("/api/products/{id}/photo")
class PhotoController {

    /// A photo can be cached forever, because a new photo gets a new URL. Shared caches must not
    /// store it: where the adult check guards the catalogue, they would show it to minors.
    private static final CacheControl FOREVER =
            CacheControl.maxAge(Duration.ofDays(365)).cachePrivate().immutable();

    private final JdbcClient jdbc;

    PhotoController(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Operation(summary = "Upload the photo of a wine")
    @PutMapping(consumes = "image/*")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void replace(@PathVariable UUID id, @RequestBody byte[] file) {
        var photo = Photo.of(file);
        int stored =
                jdbc.sql(
                                """
                                insert into product_photo (product_id, type, content)
                                select id, :type, :content
                                from product
                                where id = :id
                                for key share
                                on conflict (product_id)
                                do update set type = excluded.type, content = excluded.content
                                """)
                        .param("id", id)
                        .param("type", photo.type())
                        .param("content", photo.content())
                        .update();
        if (stored == 0) {
            throw ProductProblem.notFound(id);
        }
    }

    @Operation(summary = "Remove the photo of a wine")
    @DeleteMapping
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void remove(@PathVariable UUID id) {
        jdbc.sql("delete from product_photo where product_id = :id").param("id", id).update();
    }

    /// @param hash of the photo, as in the product's `photo`
    @Operation(summary = "Get the photo of a wine")
    @SecurityRequirements
    @GetMapping(
            path = "/{hash}",
            produces = {MediaType.IMAGE_JPEG_VALUE, MediaType.IMAGE_PNG_VALUE})
    ResponseEntity<byte[]> one(@PathVariable UUID id, @PathVariable String hash) {
        return jdbc.sql(
                        """
                        select type, content
                        from product_photo
                        where product_id = :id and hash = :hash
                        """)
                .param("id", id)
                .param("hash", hash)
                .query((row, _) -> new Photo(row.getString("type"), row.getBytes("content")))
                .optional()
                .map(photo ->
                        ResponseEntity.ok()
                                .cacheControl(FOREVER)
                                .contentType(MediaType.parseMediaType(photo.type()))
                                .body(photo.content()))
                .orElseThrow(() ->
                        new ProblemException(
                                CommonProblem.NOT_FOUND, "The product has no such photo"));
    }
}
