package com.winemall.product.photos;

import com.winemall.contracts.ProductId;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.web.pictures.Photo;
import java.sql.Types;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The smaller copies of photos. They are columns of the photo's row, so they are deleted with it.
@Repository
class ResizedPhotoRepository {

    private static final RecordMapper<Original> ORIGINAL =
            RecordMapper.of(Original.class).flatten(Photo.class);

    private final JdbcClient jdbc;

    ResizedPhotoRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Returns the copy, or the original if that is as small. Empty until the photo is resized.
    Optional<Photo> find(ProductId id, String hash, PhotoSize size) {
        return jdbc.sql(
                        """
                        select type, coalesce(%s, content) as content
                        from product_photo
                        where product_id = ? and hash = ? and is_resized
                        limit 1
                        """
                                .formatted(size.name()))
                .params(id.value(), hash)
                .query(RecordMapper.of(Photo.class))
                .optional();
    }

    /// Returns photos that are not resized yet, main photos first.
    List<Original> findPending(int max) {
        return jdbc.sql(
                        """
                        select id, type, content from product_photo
                        where not is_resized
                        order by position
                        limit ?
                        """)
                .param(max)
                .query(ORIGINAL)
                .list();
    }

    void store(Original original, Map<PhotoSize, byte[]> copies) {
        var update =
                jdbc.sql(
                        """
                        update product_photo
                        set is_resized = true, small = :SMALL, medium = :MEDIUM, large = :LARGE
                        where id = :id and not is_resized
                        """);
        for (var size : PhotoSize.values()) {
            update = update.param(size.name(), copies.get(size), Types.BINARY);
        }
        update.param("id", original.id()).update();
    }

    record Original(UUID id, Photo photo) {}
}
