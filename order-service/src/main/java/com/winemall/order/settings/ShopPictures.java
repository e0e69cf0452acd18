package com.winemall.order.settings;

import com.winemall.starter.pictures.Photo;
import java.util.Optional;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The logos and the pictures of the first page. A picture is named after its content, so it can be
/// cached forever.
@Repository
class ShopPictures {

    private final JdbcClient jdbc;

    ShopPictures(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Returns the picture's file name.
    String add(Photo picture) {
        return jdbc.sql(
                        """
                        insert into shop_picture (name, type, content)
                        values (left(encode(sha256(:content), 'hex'), 32) || :ending, :type, :content)
                        on conflict (name) do update set type = excluded.type
                        returning name
                        """)
                .param("content", picture.content())
                .param("ending", picture.type().equals(MediaType.IMAGE_PNG_VALUE) ? ".png" : ".jpg")
                .param("type", picture.type())
                .query(String.class)
                .single();
    }

    Optional<Photo> find(String name) {
        return jdbc.sql("select type, content from shop_picture where name = :name")
                .param("name", name)
                .query((row, _) -> new Photo(row.getString("type"), row.getBytes("content")))
                .optional();
    }
}
