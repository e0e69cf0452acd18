package com.winemall.product.imports;

import com.winemall.product.catalogue.ImportedPhotos;
import com.winemall.product.catalogue.PhotoDownloads;
import com.winemall.starter.web.ProblemCodes;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import java.util.UUID;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/// Shows what has become of the photos that an import has named.
@RestController
class ImportPhotoController {

    private final ImportJobs jobs;
    private final PhotoDownloads downloads;

    ImportPhotoController(ImportJobs jobs, PhotoDownloads downloads) {
        this.jobs = jobs;
        this.downloads = downloads;
    }

    @Operation(
            summary = "Get the progress of the photos of an import",
            description =
                    """
                    The field `photos` of a list has the addresses of up to 8 photos for each wine.
                    They are downloaded when the import has stored its wines, and are added after
                    the wine's other photos. An address that an earlier import has downloaded or is
                    downloading for the wine does not count. A wine with a photo that staff have
                    uploaded gets none, and its addresses are `skipped`. A later import tries the
                    `failed` ones again. These are the reasons:

                    - `NOT_AN_ADDRESS`, `ADDRESS_NOT_ALLOWED`: the text is no address on the web, or
                      the address or its redirect is not a public one with HTTPS.
                    - `UNREACHABLE`, `TIMED_OUT`: the host did not answer, or not completely within
                      20 seconds. There were four attempts.
                    - `REFUSED`: the host answered with `httpStatus`. The statuses 408, 429 and 5xx
                      get four attempts.
                    - `TOO_LARGE`, `UNREADABLE`: the file has more than 8 MB, or is not a JPEG or
                      PNG file of at most 17 million pixels.
                    - `TOO_MANY_PHOTOS`: the wine has no room for this photo and the following ones.
                    - `INTERRUPTED`: the shop was stopped or has failed during the last attempt.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 NOT_FOUND")
    @GetMapping("/api/products/imports/jobs/{id}/photos")
    ImportedPhotos progress(@PathVariable UUID id) {
        return downloads.of(jobs.find(id).orElseThrow(() -> ImportController.notFound(id)).id());
    }
}
