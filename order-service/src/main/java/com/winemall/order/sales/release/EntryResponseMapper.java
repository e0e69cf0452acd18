package com.winemall.order.sales.release;

import com.winemall.contracts.OrderId;
import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.AdmissionResult;
import com.winemall.firstcome.pool.Lot;
import com.winemall.firstcome.receipt.AdmissionReceiptSigner;
import com.winemall.order.orders.web.ActionView;
import com.winemall.order.sales.core.sale.Eligibility;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.web.EntryView;
import com.winemall.order.sales.web.EntryView.EntryItem;
import com.winemall.order.sales.web.SaleProblem;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/// Maps the results of entries to HTTP responses.
@Component
public class EntryResponseMapper {

    private static final ActionView NOT_WAITING = ActionView.blockedBy(SaleProblem.NOT_WAITING);

    private final AdmissionReceiptSigner receipts;

    EntryResponseMapper(AdmissionReceiptSigner receipts) {
        this.receipts = receipts;
    }

    /// @throws ProblemException if the entry was rejected
    public ResponseEntity<EntryView> of(
            Offer offer, AdmissionResult result, Eligibility eligibility) {
        var release = offer.first();
        return switch (result) {
            case AdmissionResult.Admitted it ->
                    ResponseEntity.created(URI.create("/api/orders/" + it.admission().reference()))
                            .body(admitted(offer, it));
            case AdmissionResult.Waitlisted it ->
                    ResponseEntity.accepted().body(waitlisted(offer, it));
            case AdmissionResult.Queued it -> {
                var view = queued(it);
                yield ResponseEntity.accepted()
                        .header(HttpHeaders.RETRY_AFTER, String.valueOf(view.retryAfter()))
                        .body(view);
            }
            case AdmissionResult.InLottery(var lot) ->
                    ResponseEntity.accepted().body(inLottery(offer, lot));
            case AdmissionResult.AlreadyIn(var admission) ->
                    throw new ProblemException(
                            SaleProblem.ALREADY_ENTERED,
                            "The limit is %d per customer"
                                    .formatted(
                                            offer.itemAt(admission.item())
                                                    .tierSchedule()
                                                    .perCustomer(eligibility)),
                            Map.of("orderId", admission.reference()));
            case AdmissionResult.SoldOut _ -> throw soldOut();
            case AdmissionResult.NotOpen _ -> {
                var opensAt = release.tierSchedule().opensTo(eligibility);
                throw new ProblemException(
                        SaleProblem.SALE_NOT_OPEN,
                        "The sale opens to you at " + opensAt,
                        Map.of("startsAt", opensAt));
            }
            case AdmissionResult.Paused _ ->
                    throw new ProblemException(
                            SaleProblem.SALE_NOT_OPEN, "The sale is paused; try again later");
            case AdmissionResult.Closed _ ->
                    throw new ProblemException(
                            SaleProblem.SALE_CLOSED,
                            "The sale ended at " + release.plan().endsAt());
            case AdmissionResult.TooMany(var perPerson) ->
                    throw ProblemException.invalid("quantity", "must be at most " + perPerson);
            case AdmissionResult.BelowMinimum(var bottles) ->
                    throw SaleProblem.belowMinimum(bottles);
            case AdmissionResult.KeyReused _ ->
                    throw new ProblemException(
                            CommonProblem.IDEMPOTENCY_KEY_REUSED,
                            "Use a new key for another request");
            case AdmissionResult.UnknownTicket _ ->
                    throw new ProblemException(
                            SaleProblem.INVALID_TICKET,
                            "Send the last ticket that you received, or none");
            case AdmissionResult.NotReady _, AdmissionResult.Rejected _ -> throw notReady();
        };
    }

    EntryView admitted(Offer offer, AdmissionResult.Admitted admitted) {
        var order = new OrderId(admitted.admission().reference());
        var units =
                admitted.lines().stream()
                        .collect(Collectors.toMap(Admission::item, Admission::quantity));
        return EntryView.admitted(
                        order,
                        Objects.requireNonNull(admitted.admission().number()),
                        receipts.receipt(admitted.lines()))
                .withItems(items(offer, units, admitted.positions(), order))
                .withLeave(admitted.positions().isEmpty() ? NOT_WAITING : ActionView.ALLOWED);
    }

    EntryView waitlisted(Offer offer, AdmissionResult.Waitlisted waiting) {
        return EntryView.waitlisted(waiting.position())
                .withItems(items(offer, Map.of(), waiting.positions(), null))
                .withLeave(ActionView.ALLOWED);
    }

    static EntryView queued(AdmissionResult.Queued queued) {
        return EntryView.queued(queued.position(), queued.ticket(), queued.retryAfter())
                .withLeave(ActionView.ALLOWED);
    }

    EntryView inLottery(Offer offer, Lot lot) {
        return EntryView.inLottery(lot.drawAt(), receipts.receipt(lot), lot.acceptsFewer())
                .withItems(items(offer, lot.units(), Map.of(), null))
                .withLeave(ActionView.ALLOWED);
    }

    private static List<EntryItem> items(
            Offer offer,
            Map<Integer, Integer> units,
            Map<Integer, Long> positions,
            @Nullable OrderId order) {
        List<EntryItem> items = new ArrayList<>();
        for (var sale : offer.items()) {
            int quantity = units.getOrDefault(sale.item().position(), 0);
            var position = positions.get(sale.item().position());
            if (quantity > 0 || position != null) {
                items.add(
                        EntryItem.inRelease(
                                sale.plan().productId(),
                                quantity,
                                position,
                                quantity > 0 ? order : null));
            }
        }
        return items;
    }

    public static ProblemException soldOut() {
        return new ProblemException(
                SaleProblem.SOLD_OUT, "Unpaid units become available again; try again later");
    }

    static ProblemException notReady() {
        return new ProblemException(
                CommonProblem.SERVICE_UNAVAILABLE, "Please try again in a moment");
    }

    /// Returns the body of a rejection, with which [EntryWarmUpJob] builds its serializer.
    static Object sampleProblem() {
        return notReady().document("/");
    }
}
