package com.winemall.product.catalogue;

import com.winemall.contracts.ProductId;
import com.winemall.starter.pictures.Photo;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// The photos of products. The first one of a product is in `product_photo`, and the others are in
/// `further_photo`.
@Repository
class Photos {

    private final JdbcClient jdbc;

    Photos(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    Optional<Photo> find(ProductId id, String hash) {
        return jdbc.sql(
                        """
                        select type, content from every_photo
                        where product_id = :id and hash = :hash
                        limit 1
                        """)
                .param("id", id.value())
                .param("hash", hash)
                .query((row, _) -> photo(row))
                .optional();
    }

    /// Reads a product's photos, and locks the product until the transaction ends. Orders do not
    /// wait for this lock.
    ///
    /// @return the photos in their order, by their hashes; empty if there is no such product
    @Transactional(propagation = Propagation.MANDATORY)
    public Optional<SequencedMap<String, Photo>> lock(ProductId id) {
        var products =
                jdbc.sql("select from product where id = :id for no key update")
                        .param("id", id.value())
                        .query()
                        .listOfRows();
        if (products.isEmpty()) {
            return Optional.empty();
        }
        SequencedMap<String, Photo> photos = new LinkedHashMap<>();
        jdbc.sql(
                        "select hash, type, content from every_photo where product_id = :id order by position")
                .param("id", id.value())
                .query((RowCallbackHandler) row -> photos.put(row.getString("hash"), photo(row)));
        return Optional.of(photos);
    }

    /// Replaces all photos of a product that [#lock] has locked.
    @Transactional(propagation = Propagation.MANDATORY)
    public void store(ProductId id, List<Photo> photos) {
        for (var table : List.of("product_photo", "further_photo")) {
            jdbc.sql("delete from " + table + " where product_id = :id")
                    .param("id", id.value())
                    .update();
        }
        for (int position = 0; position < photos.size(); position++) {
            jdbc.sql(
                            position == 0
                                    ? """
                                    insert into product_photo (product_id, type, content)
                                    values (:id, :type, :content)
                                    """
                                    : """
                                    insert into further_photo (product_id, position, type, content)
                                    values (:id, :position, :type, :content)
                                    """)
                    .param("id", id.value())
                    .param("position", position)
                    .param("type", photos.get(position).type())
                    .param("content", photos.get(position).content())
                    .update();
        }
    }

    private static Photo photo(ResultSet row) throws SQLException {
        return new Photo(row.getString("type"), row.getBytes("content"));
    }
}
