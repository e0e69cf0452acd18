package com.winemall.product.discounts;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.winemall.starter.web.input.TextForm;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.Size;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The name of a discount rule or a mixed case, by language.
///
/// @param ko the Korean name
/// @param en the English name
/// @param others the name in other languages, by language code
record DiscountName(
        @Nullable @Size(max = DiscountName.LENGTH_MAX) String ko,
        @Nullable @Size(max = DiscountName.LENGTH_MAX) String en,
        @JsonAnySetter @Schema(hidden = true)
                Map<String, @Size(max = DiscountName.LENGTH_MAX) String> others)
        implements TextForm {

    static final int LENGTH_MAX = 100;
}
