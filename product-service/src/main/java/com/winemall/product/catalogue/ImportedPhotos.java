package com.winemall.product.catalogue;

import com.winemall.contracts.ProductId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// How far the photos of an import have come. Each address counts in one of the numbers.
///
/// @param waiting photos that are still to be downloaded, or are tried again
/// @param skipped photos of wines that have one which staff have uploaded
/// @param failures the first 1,000 of those that have `failed`
public record ImportedPhotos(
        int waiting, int stored, int skipped, int failed, List<FailedPhoto> failures) {

    /// @param title of the wine
    /// @param address as the file has it
    /// @param httpStatus present for `REFUSED`
    public record FailedPhoto(
            ProductId productId,
            String title,
            String address,
            PhotoFailure reason,
            @Nullable Integer httpStatus) {}
}
