package com.winemall.order.sales.release;

import com.winemall.firstcome.admission.AdmissionService;
import com.winemall.firstcome.pool.AdmissionResult;
import com.winemall.firstcome.pool.AdmissionStatus;
import com.winemall.firstcome.pool.LeaveResult;
import com.winemall.order.sales.core.allocation.AllocationRequest;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.web.ActionGuard;
import com.winemall.order.sales.web.CustomerActionHandler;
import com.winemall.order.sales.web.EnterSale;
import com.winemall.order.sales.web.EntryView;
import com.winemall.order.sales.web.RequestActions;
import com.winemall.order.sales.web.SaleFinder;
import com.winemall.order.sales.web.SaleGate;
import com.winemall.order.sales.web.SaleProblem;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemException;
import java.time.Clock;
import org.jspecify.annotations.Nullable;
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
    private final EnterReleaseHandler enterHandler;
    private final SaleGate gate;

    ReleaseActionHandler(
            AdmissionService admissions,
            EntryResponseMapper responseMapper,
            SaleFinder saleFinder,
            AllocationRequestRepository requests,
            IdGenerator ids,
            Clock clock,
            EnterReleaseHandler enterHandler,
            SaleGate gate) {

        this.admissions = admissions;
        this.responseMapper = responseMapper;
        this.saleFinder = saleFinder;
        this.requests = requests;
        this.ids = ids;
        this.clock = clock;
        this.enterHandler = enterHandler;
        this.gate = gate;
    }

    @Override
    public EntryView entryOf(Sale release, Caller caller) {
        var offer = saleFinder.offer(release.id().value());
        return switch (admissions.status(release.id().value(), caller.id().value())) {
            case AdmissionResult.Admitted it -> responseMapper.admitted(offer, it);

            case AdmissionResult.Waitlisted it -> responseMapper.waitlisted(offer, it);
            case AdmissionResult.Queued it -> EntryResponseMapper.queued(it);
            case AdmissionResult.InLottery(var lot) -> responseMapper.inLottery(offer, lot);
            case AdmissionStatus.NotEntered _ ->
                    throw new ProblemException(
                            SaleProblem.ENTRY_NOT_FOUND, "Your entry does not exist, or has ended");
            case AdmissionResult.NotReady _ -> throw EntryResponseMapper.notReady();
        };
    }

    /// The mapper throws the problem of each result that is a rejection.
    @Override
    public void checkEntry(EnterSale entry) {
        enterHandler
                .check(entry)
                .ifPresent(it -> responseMapper.of(entry.offer(), it, entry.eligibility()));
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
        var request = requests.find(release.id(), caller.id()).orElse(null);
        var requestMore =
                ActionGuard.decide(() -> {
                    requireMayRequest(release, caller);
                    requireNotGranted(request);
                });
        var actions =
                new RequestActions(
                        requestMore,
                        ActionGuard.decide(request == null, () -> requireNotGranted(request)));
        return request == null
                ? new OwnAllocationRequest(0, null, null, actions)
                : new OwnAllocationRequest(
                        request.quantity(), request.granted(), request.orderId(), actions);
    }

    @Override
    public void request(Sale release, Caller caller, int quantity) {
        requireMayRequest(release, caller);
        if (!requests.put(
                AllocationRequest.pending(
                        ids.next(), release.id(), caller.id(), quantity, clock.instant()))) {
            throw granted();
        }
    }

    @Override
    public void cancelRequest(Sale release, Caller caller) {
        requests.remove(release.id(), caller.id());
        requireNotGranted(requests.find(release.id(), caller.id()).orElse(null));
    }

    private void requireMayRequest(Sale release, Caller caller) {
        gate.requireForRequest(caller);
        if (!requests.canRequest(release.id(), caller.id())) {
            throw new ProblemException(
                    SaleProblem.ENTRY_NOT_FOUND,
                    "Only customers who have an order of the sale can request more");
        }
    }

    private static void requireNotGranted(@Nullable AllocationRequest request) {
        if (request != null && request.orderId() != null) {
            throw granted();
        }
    }

    private static ProblemException granted() {
        return new ProblemException(
                SaleProblem.ALLOCATION_REQUEST_GRANTED,
                "A sale has one request per customer. To give up its units, cancel the order");
    }
}
