package com.winemall.product.pos;

import java.util.List;

/// @param by the name of the member of staff or of the API key
/// @param isPreview whether nothing is to be stored
record UpdateStock(
        UpdateKind kind, List<UpdateLine> lines, String by, boolean isPreview, Upload upload) {}
