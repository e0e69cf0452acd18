package com.winemall.product.photos;

import com.winemall.product.photos.PhotoClient.Downloaded;
import com.winemall.product.photos.PhotoClient.Failed;
import com.winemall.product.photos.PhotoDownloadRepository.Leased;
import com.winemall.starter.jobs.LeasedJob;
import com.winemall.starter.web.pictures.Photo;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Downloads the photos that imports have named, and gives them to their wines.
///
/// A stored photo's row is kept as long as its wine, so a later import does not download its URL
/// again, even if the photo there has changed.
@Component
class PhotoDownloadJob extends LeasedJob<Leased> {

    private static final Logger log = LoggerFactory.getLogger(PhotoDownloadJob.class);

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /// A download may also have to wait until the others are decoded.
    private static final Duration LEASE = TIMEOUT.plusSeconds(40);

    private static final List<Duration> RETRY_DELAYS =
            List.of(Duration.ofMinutes(1), Duration.ofMinutes(5), Duration.ofMinutes(30));
    private static final int ATTEMPTS_MAX = RETRY_DELAYS.size() + 1;

    private final PhotoDownloadRepository downloads;
    private final PhotoClient client;
    private final PhotoRepository photos;
    private final TransactionOperations transaction;
    private final Clock clock;

    PhotoDownloadJob(
            PhotoDownloadRepository downloads,
            PhotoClient client,
            PhotoRepository photos,
            TransactionOperations transaction,
            Clock clock) {
        super("photo-downloads", PhotoClient.CONCURRENCY_MAX, LEASE, clock);
        this.downloads = downloads;
        this.client = client;
        this.photos = photos;
        this.transaction = transaction;
        this.clock = clock;
    }

    @Override
    public String dueCondition() {
        return "(select min(due_at) from photo_download where state = 'WAITING') <= :now";
    }

    @Override
    protected List<Leased> lease(Instant now, Instant until, int max) {
        return downloads.lease(now, until, max);
    }

    @Override
    protected Object idOf(Leased download) {
        return download.id();
    }

    /// The lease counts the attempt, so a photo whose attempts never store a result ends as well.
    @Override
    protected void call(Leased download) {
        var result =
                download.attempt() > ATTEMPTS_MAX
                        ? new Failed(PhotoFailure.INTERRUPTED)
                        : client.download(download.address(), TIMEOUT);
        switch (result) {
            case Downloaded(var photo) ->
                    transaction.executeWithoutResult(_ -> store(download, photo));
            case Failed failed when failed.isTransient() && download.attempt() < ATTEMPTS_MAX ->
                    downloads.retry(
                            download,
                            clock.instant().plus(RETRY_DELAYS.get(download.attempt() - 1)));
            case Failed failed -> fail(download, failed);
        }
    }

    private void store(Leased download, Photo photo) {
        var stored = photos.lock(download.productId());
        if (!downloads.lock(download)) {
            return;
        }
        if (stored.isEmpty()) {
            downloads.delete(download);
        } else if (downloads.hasUploadedPhoto(download.productId())) {
            downloads.skip(download);
        } else if (stored.get().values().stream().anyMatch(photo::isSameAs)) {
            downloads.complete(download, null);
        } else if (stored.get().size() >= PhotoRepository.MAX) {
            fail(download, new Failed(PhotoFailure.TOO_MANY_PHOTOS));
        } else {
            photos.store(
                    download.productId(),
                    Stream.concat(stored.get().values().stream(), Stream.of(photo)).toList());
            downloads.complete(download, photo);
        }
    }

    private void fail(Leased download, Failed failed) {
        downloads.fail(download, failed);
        log.atInfo()
                .addKeyValue("productId", download.productId())
                .addKeyValue("reason", failed.reason())
                .log("photo not downloaded");
    }
}
