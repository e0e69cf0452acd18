package com.winemall.order.sales.story;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.winemall.order.settings.pictures.PictureField;
import com.winemall.order.settings.pictures.ShopPictureRepository;
import com.winemall.starter.clients.api.order.SaleStory;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.input.StrictBody;
import com.winemall.starter.web.input.TextForm;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Size;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A sale's story: its promotional text and image.
///
/// @param text the story text
/// @param picture the image name returned by `POST /api/settings/pictures`
public record StoryForm(@Nullable @Valid StoryText text, @Nullable @Size(max = 80) String picture)
        implements StrictBody {

    /// The document of a sale's page has the text in all languages, and many visitors download it
    /// at once.
    private static final int LENGTH_MAX = 2_000;

    /// @param path the story's field path in the request body
    /// @throws ProblemException if the picture was not uploaded
    public SaleStory story(ShopPictureRepository pictures, String path) {
        new PictureField(path + "picture", picture).requireUploaded(pictures);
        return new SaleStory(text == null ? null : text.text(), picture);
    }

    /// A sale's story text, by language.
    ///
    /// @param ko the Korean text
    /// @param en the English text
    /// @param others the text in other languages, by language code
    record StoryText(
            @Nullable @Size(max = LENGTH_MAX) String ko,
            @Nullable @Size(max = LENGTH_MAX) String en,
            @JsonAnySetter @Schema(hidden = true)
                    Map<String, @Size(max = LENGTH_MAX) String> others)
            implements TextForm {}
}
