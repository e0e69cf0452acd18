package com.winemall.product.photos;

import com.winemall.contracts.ProductId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The progress of an import's photo downloads. Each URL is counted once.
///
/// @param waiting the number of photos awaiting download or retry
/// @param stored the number of photos saved
/// @param skipped the number of photos skipped because staff have uploaded one for the product
/// @param failed the number of failed downloads
/// @param failures the first 1,000 failed downloads
public record ImportedPhotos(
        int waiting, int stored, int skipped, int failed, List<FailedPhoto> failures) {

    /// A photo that could not be imported.
    ///
    /// @param productId the product ID
    /// @param title the product title
    /// @param address the photo URL from the file
    /// @param reason why the download failed
    /// @param httpStatus the host's HTTP status; present for `REJECTED`
    public record FailedPhoto(
            ProductId productId,
            String title,
            String address,
            PhotoFailure reason,
            @Nullable Integer httpStatus) {}
}
