package com.winemall.product.catalogue;

import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The request to save an [OwnTerm]. Names have no commas, because those separate the names in a
/// wine's region and in the console's fields.
///
/// @param under the name of a listed term, in either language
record NewTerm(
        @NotNull TermKind kind,
        @NotBlank @Size(max = 60) @Pattern(regexp = NewTerm.NAME, message = NewTerm.RULE) String en,
        @NotBlank @Size(max = 60) @Pattern(regexp = NewTerm.NAME, message = NewTerm.RULE) String ko,
        @Nullable @Size(max = 10)
                List<
                                @NotBlank @Size(max = 60)
                                @Pattern(regexp = NewTerm.NAME, message = NewTerm.RULE) String>
                        others,
        @Nullable @Size(max = 60) String under) {

    static final String NAME = "[^,]*";
    static final String RULE = "must not have a comma";
}
