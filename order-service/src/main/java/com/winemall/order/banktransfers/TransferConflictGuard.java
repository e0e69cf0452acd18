package com.winemall.order.banktransfers;

import com.winemall.order.banktransfers.DecideTransfersHandler.Result;
import com.winemall.order.banktransfers.DecideTransfersHandler.TransferResult;
import com.winemall.order.orders.SeparationOfDuties;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.sales.conflicts.StaffDecisionRepository;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.web.Caller;
import java.util.Objects;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/// Keeps staff from deciding about the transfers of their own orders, or of a sale that they have
/// entered.
@Component
class TransferConflictGuard {

    private final SeparationOfDuties duties;
    private final StaffDecisionRepository decisions;
    private final IdGenerator ids;

    TransferConflictGuard(
            SeparationOfDuties duties, StaffDecisionRepository decisions, IdGenerator ids) {
        this.duties = duties;
        this.decisions = decisions;
        this.ids = ids;
    }

    boolean isOwn(Order order) {
        return duties.barsCallerFrom(order.customerId());
    }

    /// Guards a step that keeps a transfer from the order to which it is matched. That order may
    /// then lapse, so the step is a decision about its sale. And a reversal must not be hidden by
    /// the customer whose payment it has reversed.
    TransferResult guard(BankTransfer transfer, Caller caller, Supplier<TransferResult> step) {
        var match = transfer.match();
        if (match == null) {
            return step.get();
        }
        if (duties.barsCallerFrom(Objects.requireNonNull(transfer.customerId()))) {
            return TransferResult.of(transfer, Result.OWN_ORDER);
        }
        var ofSale = decisions.openOrder(match.orderId()).orElse(null);
        if (ofSale == null) {
            return step.get();
        }
        var decision = ids.next();
        if (!decisions.add(decision, ofSale.offerId(), caller.id())) {
            return TransferResult.of(transfer, Result.CONFLICT_OF_INTEREST);
        }
        var result = step.get();
        if (result.result() != Result.DONE) {
            decisions.remove(decision);
        }
        return result;
    }
}
