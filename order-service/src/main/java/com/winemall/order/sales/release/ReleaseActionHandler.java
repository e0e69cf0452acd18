package com.winemall.order.sales.release;

import com.winemall.firstcome.admission.AdmissionService;
import com.winemall.firstcome.pool.AdmissionResult;
import com.winemall.firstcome.pool.AdmissionStatus;
import com.winemall.firstcome.pool.LeaveResult;
import com.winemall.order.sales.core.allocation.AllocationRequest;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.web.CustomerActionHandler;
import com.winemall.order.sales.web.EntryView;
import com.winemall.order.sales.web.SaleFinder;
import com.winemall.order.sales.web.SaleProblem;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemException;
import java.time.Clock;
import org.springframework.stereotype.Component;

/// A customer's requests to a release, other than the entry itself.
@Component
public class ReleaseActionHandler implements CustomerActionHandler {

    private final AdmissionService admissions;
    private final EntryResponseMapper responseMapper;
    private final SaleFinder saleFinder;
    private final AllocationRequestRepository requests;
    private final IdGenerator ids;
    private final Clock clock;

    ReleaseActionHandler(
            AdmissionService admissions,
            EntryResponseMapper responseMapper,
            SaleFinder saleFinder,
            AllocationRequestRepository requests,
            IdGenerator ids,
            Clock clock) {

        this.admissions = admissions;
        this.responseMapper = responseMapper;
        this.saleFinder = saleFinder;
        this.requests = requests;
        this.ids = ids;
        this.clock = clock;
    }

    @Override
    public EntryView entryOf(Sale release, Caller caller) {
        var offer = saleFinder.offer(release.id().value());
        return switch (admissions.status(release.id().value(), caller.id().value())) {
            case AdmissionResult.Admitted it -> responseMapper.admitted(offer, it);

            case AdmissionResult.Waitlisted it -> responseMapper.waitlisted(offer, it);
            case AdmissionResult.Queued(var position, var ticket, var wait) ->
                    EntryView.queued(position, ticket, wait);
            case AdmissionResult.InLottery(var lot) -> responseMapper.inLottery(offer, lot);
            case AdmissionStatus.NotEntered _ ->
                    throw new ProblemException(
                            SaleProblem.ENTRY_NOT_FOUND, "Your entry does not exist, or has ended");
            case AdmissionResult.NotReady _ -> throw EntryResponseMapper.notReady();
        };
    }

    /// Leaves the waitlist, the entry queue or the lottery.
    @Override
    public void leave(Sale release, Caller caller) {
        requireLeaveSucceeded(admissions.leave(release.id().value(), caller.id().value()));
    }

    @Override
    public void leaveItem(Sale sale, Caller caller) {
        var item = sale.item();
        requireLeaveSucceeded(
                admissions.leave(item.offerId().value(), caller.id().value(), item.position()));
    }

    private static void requireLeaveSucceeded(LeaveResult result) {
        switch (result) {
            case LEFT -> {}
            case NOT_WAITING ->
                    throw new ProblemException(
                            SaleProblem.NOT_WAITING,
                            "If you were admitted in the meantime, cancel the order instead");
            case NOT_READY -> throw EntryResponseMapper.notReady();
        }
    }

    @Override
    public OwnAllocationRequest requestOf(Sale release, Caller caller) {
        return requests.find(release.id(), caller.id())
                .map(request ->
                        new OwnAllocationRequest(
                                request.quantity(), request.granted(), request.orderId()))
                .orElse(OwnAllocationRequest.NONE);
    }

    @Override
    public void request(Sale release, Caller caller, int quantity) {
        if (!requests.canRequest(release.id(), caller.id())) {
            throw new ProblemException(
                    SaleProblem.ENTRY_NOT_FOUND,
                    "Only customers who have an order of the sale can request more");
        }
        if (!requests.put(
                AllocationRequest.pending(
                        ids.next(), release.id(), caller.id(), quantity, clock.instant()))) {
            throw new ProblemException(
                    SaleProblem.ALLOCATION_REQUEST_GRANTED, "A sale has one request per customer");
        }
    }

    @Override
    public void cancelRequest(Sale release, Caller caller) {
        requests.remove(release.id(), caller.id());
        if (requests.find(release.id(), caller.id()).isPresent()) {
            throw new ProblemException(
                    SaleProblem.ALLOCATION_REQUEST_GRANTED, "Cancel the order instead");
        }
    }
}
