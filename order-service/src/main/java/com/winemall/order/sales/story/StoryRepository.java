package com.winemall.order.sales.story;

import com.winemall.contracts.SaleId;
import com.winemall.starter.clients.api.order.SaleStory;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// The stories of offers. No rule of a sale depends on them, so they change without its lock.
@Repository
public class StoryRepository {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final JdbcClient jdbc;

    StoryRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Returns empty if the offer has neither a text nor a picture.
    public Optional<SaleStory> find(SaleId offer) {
        return jdbc.sql("select words as text, picture from sale_story where offer_id = :id")
                .param("id", offer.value())
                .query(RecordMapper.of(SaleStory.class))
                .optional()
                .filter(it -> !it.equals(SaleStory.NONE));
    }

    /// Replaces the story of an offer.
    public void store(SaleId offer, SaleStory story) {
        jdbc.sql(
                        """
                        insert into sale_story (offer_id, words, picture)
                        values (:id, :words::jsonb, :picture)
                        on conflict (offer_id)
                        do update set words = excluded.words, picture = excluded.picture
                        """)
                .param("id", offer.value())
                .param("words", story.text() == null ? null : JSON.writeValueAsString(story.text()))
                .param("picture", story.picture())
                .update();
    }
}
