package com.winemall.order.sales.ballot;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import com.winemall.contracts.SaleId;
import com.winemall.order.sales.core.ballot.BallotFileKind;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.web.BallotView;
import com.winemall.order.sales.web.SaleProblem;
import com.winemall.starter.web.Download;
import com.winemall.starter.web.ProblemException;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.WebRequest;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

/// Serves the progress and files of ballots. They need no sign-in, so costly reads are cached.
@Component
public class PublishedBallotCache {

    private static final long CACHED_BYTES = 8L << 20;
    private static final Duration FILE_TTL = Duration.ofMinutes(10);

    /// Smaller sums are cheap, and are always exact.
    private static final int CACHED_FROM = 200;

    private final BallotRepository ballots;
    private final Cache<String, Integer> sums =
            Caffeine.newBuilder()
                    .expireAfter(
                            Expiry.<String, Integer>creating(
                                    (_, sum) -> Duration.ofSeconds(sum < CACHED_FROM ? 0 : 5)))
                    .build();
    private final Cache<String, byte[]> parts =
            Caffeine.newBuilder()
                    .maximumWeight(CACHED_BYTES)
                    .<String, byte[]>weigher((key, part) -> key.length() + part.length)
                    .expireAfterAccess(FILE_TTL)
                    .build();

    PublishedBallotCache(BallotRepository ballots) {
        this.ballots = ballots;
    }

    /// Returns null for an offer of another kind.
    public @Nullable BallotView viewOf(Offer offer, Instant now) {
        var terms = offer.first().plan().ballot();
        if (terms == null) {
            return null;
        }
        var progress = ballots.recordsOf(offer.id()).progress();
        var list = progress.list();
        return new BallotView(
                terms.entriesUntil(),
                terms.exclusionsUntil(),
                terms.listClosesAt(),
                terms.drawAt(),
                terms.winsMax(),
                terms.beacon(),
                progress.stage(offer, now),
                list == null
                        ? sums.get(offer.id() + "/entries", _ -> ballots.countEntries(offer.id()))
                        : list.lots(),
                list == null ? null : list.hash(),
                list == null ? null : list.receipt(),
                list == null ? null : list.closedAt());
    }

    public int unitsInOrders(Sale item) {
        return sums.get(
                item.id() + "/units",
                _ -> ballots.recordsOf(item.item().offerId()).claimsOn(item.id()).ordered());
    }

    /// Streams a stored file, and holds no connection to the database while the client reads.
    ///
    /// @throws ProblemException if it is not published
    public ResponseEntity<StreamingResponseBody> download(
            SaleId offer, BallotFileKind file, WebRequest request) {
        var edition = editionOf(offer, file);
        // This also sets the header ETag. Spring does not compare it by itself for a streamed body.
        if (request.checkNotModified("W/\"" + edition.hash() + "\"")) {
            return ResponseEntity.status(HttpStatus.NOT_MODIFIED).build();
        }
        var download =
                Download.of(
                        "%s-%s.ndjson".formatted(edition.name(), offer),
                        MediaType.APPLICATION_NDJSON,
                        out -> {
                            var lines = read(offer, file, edition, 0);
                            for (int next = 1; lines.length > 0; next++) {
                                out.write(lines);
                                lines = read(offer, file, edition, next);
                            }
                        });
        var caching =
                file == BallotFileKind.OUTCOMES
                        ? CacheControl.noCache()
                        : CacheControl.maxAge(FILE_TTL);
        return ResponseEntity.ok()
                .headers(download.getHeaders())
                .cacheControl(caching.cachePublic())
                .body(download.getBody());
    }

    private Edition editionOf(SaleId offer, BallotFileKind file) {
        var records = ballots.recordsOf(offer);
        var progress = records.progress();
        var list = progress.list();
        var result = progress.resultHash();
        if (file == BallotFileKind.LIST) {
            if (list == null) {
                throw notPublished("The list is available once it has closed");
            }
            return new Edition("lots", list.hash(), 1, Integer.MAX_VALUE);
        }
        if (result == null) {
            throw notPublished("The result and the outcomes are available after the draw");
        }
        if (file == BallotFileKind.RESULT) {
            return new Edition("admissions", result, 1, Integer.MAX_VALUE);
        }
        var outcomes = records.outcomes().orElseThrow(() -> notPublished("It has no outcome file"));
        return new Edition(
                "outcomes",
                outcomes.lines() == 0 ? result : outcomes.lastHash(),
                BallotRepository.LINES_PER_READ,
                outcomes.lines());
    }

    private static ProblemException notPublished(String detail) {
        return new ProblemException(SaleProblem.WRONG_STATUS, detail);
    }

    /// @param number the 0-based index of the chunk to read
    private byte[] read(SaleId offer, BallotFileKind file, Edition edition, int number) {
        int before = number * edition.partsPerRead();
        int last = Math.min(before + edition.partsPerRead(), edition.partsMax());
        return parts.get(
                file + "/" + edition.hash() + "/" + number,
                _ -> ballots.parts(offer, file, before + 1, last));
    }

    /// A file up to the line with this hash.
    private record Edition(String name, String hash, int partsPerRead, int partsMax) {}
}
