package com.winemall.order.sales.web;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import com.winemall.contracts.SaleId;
import com.winemall.order.sales.Ballots;
import com.winemall.order.sales.core.BallotFile;
import com.winemall.order.sales.core.Offer;
import com.winemall.order.sales.core.Sale;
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

/// What visitors can read about ballots. It needs no sign-in, so all that is costly is cached.
@Component
class PublishedBallots {

    private static final long CACHED_BYTES = 8L << 20;
    private static final Duration FILES_KEPT = Duration.ofMinutes(10);

    /// Smaller sums are cheap, and are always exact.
    private static final int CACHED_FROM = 200;

    private final Ballots ballots;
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
                    .expireAfterAccess(FILES_KEPT)
                    .build();

    PublishedBallots(Ballots ballots) {
        this.ballots = ballots;
    }

    /// Returns null for an offer of another kind.
    @Nullable BallotView viewOf(Offer offer, Instant now) {
        var terms = offer.first().plan().ballot();
        if (terms == null) {
            return null;
        }
        var progress = ballots.recordsOf(offer.id()).progress();
        var list = progress.list();
        return new BallotView(
                terms.entriesUntil(),
                terms.listClosesAt(),
                terms.drawAt(),
                terms.winsMax(),
                terms.beacon(),
                progress.stage(offer, now),
                list == null
                        ? sums.get(offer.id() + "/entries", _ -> ballots.countEntries(offer.id()))
                        : list.lots(),
                list == null ? null : list.hash(),
                list == null ? null : list.closedAt());
    }

    int unitsInOrders(Sale item) {
        return sums.get(
                item.id() + "/units",
                _ -> ballots.recordsOf(item.item().offerId()).claimsOn(item.id()).ordered());
    }

    /// Streams a stored file, and holds no connection to the database while the client reads.
    ///
    /// @throws ProblemException if it is not published yet
    ResponseEntity<StreamingResponseBody> download(
            SaleId offer, BallotFile.Kind file, WebRequest request) {
        var progress = ballots.recordsOf(offer).progress();
        var list = progress.list();
        boolean isList = file == BallotFile.Kind.LIST;
        var hash = isList && list != null ? list.hash() : progress.resultHash();
        if (hash == null) {
            throw new ProblemException(
                    SaleProblem.WRONG_STATUS,
                    isList
                            ? "The list is available once it has closed"
                            : "The result is available after the draw");
        }
        // This also sets the header ETag. Spring does not compare it by itself for a streamed body.
        if (request.checkNotModified("W/\"" + hash + "\"")) {
            return ResponseEntity.status(HttpStatus.NOT_MODIFIED).build();
        }
        var download =
                Download.of(
                        "%s-%s.ndjson".formatted(isList ? "lots" : "admissions", offer),
                        MediaType.APPLICATION_NDJSON,
                        out -> {
                            var part = part(offer, file, hash, 1);
                            for (int next = 2; part.length > 0; next++) {
                                out.write(part);
                                part = part(offer, file, hash, next);
                            }
                        });
        return ResponseEntity.ok()
                .headers(download.getHeaders())
                .cacheControl(CacheControl.maxAge(FILES_KEPT).cachePublic())
                .body(download.getBody());
    }

    private byte[] part(SaleId offer, BallotFile.Kind file, String hash, int number) {
        return parts.get(
                hash + "/" + number, _ -> ballots.part(offer, file, number).orElse(new byte[0]));
    }
}
