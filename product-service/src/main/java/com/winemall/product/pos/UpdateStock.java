package com.winemall.product.pos;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// @param by the name of the member of staff or of the API key
/// @param isPreview whether nothing is to be stored
/// @param day the day whose earlier file the lines replace, if any
record UpdateStock(
        UpdateKind kind,
        List<UpdateLine> lines,
        String by,
        boolean isPreview,
        @Nullable SalesDay day) {}
