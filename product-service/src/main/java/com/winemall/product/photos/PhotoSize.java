package com.winemall.product.photos;

/// The size of a photo's smaller copy.
enum PhotoSize {
    SMALL(240),
    MEDIUM(560),
    LARGE(880);

    /// In pixels. The `srcset` in the frontend's `pictures.tsx` has the same numbers.
    final int sideMax;

    PhotoSize(int sideMax) {
        this.sideMax = sideMax;
    }
}
