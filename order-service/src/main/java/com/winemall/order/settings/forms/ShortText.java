package com.winemall.order.settings.forms;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.winemall.starter.web.input.TextForm;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.Size;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A short text, by language.
///
/// @param ko the Korean text
/// @param en the English text
/// @param others the text in other languages, by language code
record ShortText(
        @Nullable @Size(max = 400) String ko,
        @Nullable @Size(max = 400) String en,
        @JsonAnySetter @Schema(hidden = true) Map<String, @Size(max = 400) String> others)
        implements TextForm {}
