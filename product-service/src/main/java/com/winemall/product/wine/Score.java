package com.winemall.product.wine;

import com.fasterxml.jackson.annotation.JsonIgnore;
import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.DecimalMin;
import jakarta.validation.constraints.Digits;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.math.BigDecimal;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A critic's rating of a wine.
///
/// @param critic the name of the critic or publication
/// @param points the points awarded
/// @param outOf the maximum of the critic's scale, such as 20 or 5; defaults to 100
public record Score(
        @NotBlank @Size(max = 60) @Pattern(regexp = "[^;]*", message = "must not have a semicolon")
                String critic,
        @NotNull @DecimalMin("0") @Digits(integer = 3, fraction = 2) BigDecimal points,
        @Nullable @Min(1) @Max(Score.USUAL_SCALE) Integer outOf) {

    public static final int USUAL_SCALE = 100;

    public Score {
        outOf = Objects.requireNonNullElse(outOf, USUAL_SCALE);
    }

    @JsonIgnore
    @AssertTrue(message = "must not have more points than outOf")
    boolean isOnScale() {
        return points == null || outOf == null || points.compareTo(new BigDecimal(outOf)) <= 0;
    }
}
