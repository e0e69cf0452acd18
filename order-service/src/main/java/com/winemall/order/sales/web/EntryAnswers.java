package com.winemall.order.sales.web;

import com.winemall.contracts.OrderId;
import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.AdmissionResult;
import com.winemall.firstcome.pool.Lot;
import com.winemall.firstcome.proof.AdmissionReceipts;
import com.winemall.order.sales.core.Sale;
import com.winemall.order.sales.core.Standing;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import java.net.URI;
import java.util.Map;
import java.util.Objects;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/// What customers are told about their entries.
@Component
class EntryAnswers {

    private final AdmissionReceipts receipts;

    EntryAnswers(AdmissionReceipts receipts) {
        this.receipts = receipts;
    }

    /// @throws ProblemException if the entry was refused
    ResponseEntity<EntryView> of(Sale release, AdmissionResult answer, Standing standing) {
        return switch (answer) {
            case AdmissionResult.Admitted(var admission, _) ->
                    ResponseEntity.created(URI.create("/api/orders/" + admission.reference()))
                            .body(admitted(admission));
            case AdmissionResult.Waiting(var position, _) ->
                    ResponseEntity.accepted().body(EntryView.waiting(position));
            case AdmissionResult.InWaitingRoom(var position, var ticket, var wait) -> {
                var view = EntryView.queued(position, ticket, wait);
                yield ResponseEntity.accepted()
                        .header(HttpHeaders.RETRY_AFTER, String.valueOf(view.retryAfter()))
                        .body(view);
            }
            case AdmissionResult.InLottery(var lot) ->
                    ResponseEntity.accepted().body(inLottery(lot));
            case AdmissionResult.AlreadyIn(var admission) ->
                    throw new ProblemException(
                            SaleProblem.ALREADY_ENTERED,
                            "The limit is %d per customer"
                                    .formatted(release.waves().perCustomer(standing)),
                            Map.of("orderId", admission.reference()));
            case AdmissionResult.SoldOut _ ->
                    throw new ProblemException(
                            SaleProblem.SOLD_OUT,
                            "Unpaid units become available again; try again later");
            case AdmissionResult.NotOpen _ -> {
                var opensAt = release.waves().opensTo(standing);
                throw new ProblemException(
                        SaleProblem.EVENT_NOT_OPEN,
                        "The event opens to you at " + opensAt,
                        Map.of("startsAt", opensAt));
            }
            case AdmissionResult.Paused _ ->
                    throw new ProblemException(
                            SaleProblem.EVENT_NOT_OPEN, "The event is paused; try again later");
            case AdmissionResult.Closed _ ->
                    throw new ProblemException(
                            SaleProblem.EVENT_CLOSED,
                            "The event ended at " + release.plan().endsAt());
            case AdmissionResult.TooMany(var perPerson) ->
                    throw ProblemException.invalid("quantity", "must be at most " + perPerson);
            case AdmissionResult.KeyReused _ ->
                    throw new ProblemException(
                            CommonProblem.IDEMPOTENCY_KEY_REUSED,
                            "Use a new key for another request");
            case AdmissionResult.UnknownTicket _ ->
                    throw new ProblemException(
                            SaleProblem.INVALID_TICKET,
                            "Send the last ticket that you received, or none");
            case AdmissionResult.NotReady _, AdmissionResult.Refused _ -> throw notReady();
        };
    }

    EntryView admitted(Admission admission) {
        return EntryView.admitted(
                new OrderId(admission.reference()),
                Objects.requireNonNull(admission.number()),
                receipts.receipt(admission));
    }

    EntryView inLottery(Lot lot) {
        return EntryView.inLottery(lot.drawAt(), receipts.receipt(lot));
    }

    static ProblemException notReady() {
        return new ProblemException(
                CommonProblem.SERVICE_UNAVAILABLE, "Please try again in a moment");
    }
}
