package com.winemall.order.sales.entry;

import com.winemall.contracts.SaleId;
import com.winemall.firstcome.postgres.LotRepository;
import com.winemall.firstcome.receipt.AdmissionLog;
import com.winemall.firstcome.receipt.AdmissionReceiptSigner;
import com.winemall.order.sales.ballot.BallotActionHandler;
import com.winemall.order.sales.ballot.PublishedBallotCache;
import com.winemall.order.sales.core.ballot.BallotFileKind;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.sales.web.SaleFinder;
import com.winemall.order.sales.web.SaleProblem;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.Download;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import java.util.Map;
import java.util.UUID;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.request.WebRequest;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

/// Serves the logs and receipts with which entrants verify a release or a ballot.
@Tag(name = "ReleaseReport")
@RestController
@RequestMapping("/api/sales")
class DrawLogController {

    private final SaleFinder saleFinder;
    private final AdmissionLog admissions;
    private final AdmissionReceiptSigner receipts;
    private final LotRepository lots;
    private final PublishedBallotCache ballots;
    private final BallotActionHandler ballotActionHandler;

    DrawLogController(
            SaleFinder saleFinder,
            AdmissionLog admissions,
            AdmissionReceiptSigner receipts,
            LotRepository lots,
            PublishedBallotCache ballots,
            BallotActionHandler ballotActionHandler) {
        this.saleFinder = saleFinder;
        this.admissions = admissions;
        this.receipts = receipts;
        this.lots = lots;
        this.ballots = ballots;
        this.ballotActionHandler = ballotActionHandler;
    }

    /// @param id the sale ID
    @Operation(
            summary = "Download the admission log",
            description =
                    """
                    Returns all admissions in order, as a tamper-evident hash chain. Fails with
                    `WRONG_STATUS` until the release is closed or the ballot's result is published.
                    Ballot responses include an `ETag`. See `docs/reference/admission-log.md` for the format.
                    """)
    @PermitAll
    @ProblemCodes({"404 SALE_NOT_FOUND", "409 WRONG_STATUS"})
    @GetMapping(path = "/{id}/admissions", produces = MediaType.APPLICATION_NDJSON_VALUE)
    ResponseEntity<StreamingResponseBody> admissions(@PathVariable UUID id, WebRequest request) {
        if (saleFinder.get(id).isBallot()) {
            return ballots.download(new SaleId(id), BallotFileKind.RESULT, request);
        }
        requireComplete(id);
        return Download.of(
                "admissions-%s.ndjson".formatted(id),
                MediaType.APPLICATION_NDJSON,
                out -> admissions.write(id, out));
    }

    /// @param id the sale ID
    @Operation(
            summary = "Download the draw entry log",
            description =
                    """
                    Returns all lots (draw entries) in draw order, as a hash chain. Fails with
                    `WRONG_STATUS` until the release is closed or the ballot's entry list is
                    published. Ballot responses include an `ETag`. See `docs/reference/admission-log.md` for
                    the format.
                    """)
    @PermitAll
    @ProblemCodes({"404 SALE_NOT_FOUND", "409 WRONG_STATUS"})
    @GetMapping(path = "/{id}/lots", produces = MediaType.APPLICATION_NDJSON_VALUE)
    ResponseEntity<StreamingResponseBody> lots(@PathVariable UUID id, WebRequest request) {
        if (saleFinder.get(id).isBallot()) {
            return ballots.download(new SaleId(id), BallotFileKind.LIST, request);
        }
        requireComplete(id);
        return Download.of(
                "lots-%s.ndjson".formatted(id),
                MediaType.APPLICATION_NDJSON,
                out -> admissions.writeLots(id, out));
    }

    /// @param id the sale ID
    @Operation(
            summary = "Download a ballot's outcome log",
            description =
                    """
                    Accounts for every bottle in the ballot. The log grows as orders change, and the
                    response includes an `ETag`. Fails with `WRONG_STATUS` until the result is
                    published. Returns 404 for other sale types. See `docs/reference/admission-log.md` for the
                    format.
                    """)
    @PermitAll
    @ProblemCodes({"404 SALE_NOT_FOUND", "409 WRONG_STATUS"})
    @GetMapping(path = "/{id}/outcomes", produces = MediaType.APPLICATION_NDJSON_VALUE)
    ResponseEntity<StreamingResponseBody> outcomes(@PathVariable UUID id, WebRequest request) {
        if (!saleFinder.get(id).isBallot()) {
            throw new ProblemException(SaleProblem.SALE_NOT_FOUND, "Only a ballot has outcomes");
        }
        return ballots.download(new SaleId(id), BallotFileKind.OUTCOMES, request);
    }

    /// Both logs reveal the secret of the lottery.
    private void requireComplete(UUID id) {
        saleFinder.release(id);
        if (saleFinder.offer(id).items().stream()
                .anyMatch(it -> !it.status().isOver() || it.status() == SaleStatus.CLOSING)) {
            throw new ProblemException(
                    SaleProblem.WRONG_STATUS, "The log is available after the sale has closed");
        }
    }

    /// @param id the sale ID
    @Operation(
            summary = "Retrieve your draw receipt",
            description =
                    """
                    Returns the signed receipt for the caller's latest draw entry, even after the
                    draw. See `docs/reference/admission-log.md` for the format.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({"404 ENTRY_NOT_FOUND", "404 SALE_NOT_FOUND"})
    @GetMapping("/{id}/lots/me")
    LotReceipt lotReceipt(Caller caller, @PathVariable UUID id) {
        if (saleFinder.get(id).isBallot()) {
            return new LotReceipt(ballotActionHandler.receiptOf(saleFinder.get(id), caller));
        }
        return lots.lastOf(saleFinder.release(id).id().value(), caller.id().value())
                .map(lot -> new LotReceipt(receipts.receipt(lot)))
                .orElseThrow(() ->
                        new ProblemException(
                                SaleProblem.ENTRY_NOT_FOUND, "You had no lot in this sale"));
    }

    @Operation(
            summary = "List receipt verification keys",
            description = "Returns the public keys for entry receipts as a JWK set.")
    @PermitAll
    @GetMapping("/receipt-keys")
    Map<String, Object> receiptKeys() {
        return receipts.publicKeys();
    }

    /// A signed proof of entry in a draw.
    ///
    /// @param receipt the receipt, as a compact JWS
    record LotReceipt(String receipt) {}
}
