package com.winemall.order.sales.release;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.firstcome.pool.Admission;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.OrderRecoveryService;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.orders.core.order.OrderTimes;
import com.winemall.order.orders.queries.BuyerRepository;
import com.winemall.order.sales.SaleCache;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.language.Messages;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/// Places an order for each admission to a release, in the transaction that stores the admission.
@Component
class ReleaseAdmissionHandler {

    private static final Messages TEXTS = Messages.named("orders");

    private final CurrentSettings currentSettings;
    private final SaleCache cache;
    private final BuyerRepository buyers;
    private final OrderChangeService orderChanges;
    private final OrderRecoveryService lostOrders;
    private final EntryHistoryRepository history;

    ReleaseAdmissionHandler(
            CurrentSettings currentSettings,
            SaleCache cache,
            BuyerRepository buyers,
            OrderChangeService orderChanges,
            OrderRecoveryService lostOrders,
            EntryHistoryRepository history) {
        this.currentSettings = currentSettings;
        this.cache = cache;
        this.buyers = buyers;
        this.orderChanges = orderChanges;
        this.lostOrders = lostOrders;
        this.history = history;
    }

    /// Rejects customers who have deleted their accounts, for example while they were in a lottery.
    Map<Admission, String> admitted(List<Admission> all, Instant now) {
        var former =
                buyers.findDeleted(all.stream().map(it -> new CustomerId(it.person())).toList());
        Map<Admission, String> rejected =
                all.stream()
                        .filter(it -> former.contains(new CustomerId(it.person())))
                        .collect(Collectors.toMap(it -> it, _ -> "FORMER_CUSTOMER"));
        var admissions = all.stream().filter(it -> !rejected.containsKey(it)).toList();
        var byOrder = Admission.byReference(admissions);
        orderChanges.insertWithOutboxEvents(
                byOrder.stream().map(lines -> order(lines, now)).toList());
        history.add(byOrder.stream().map(lines -> admission(lines.getFirst(), now)).toList());
        return rejected;
    }

    private Order order(List<Admission> lines, Instant now) {
        var admission = lines.getFirst();
        var release = cache.releaseOf(admission.itemKey());
        var terms =
                admission.fromWaitlist()
                        ? release.terms(OrderOrigin.WAITLIST, WhenOutOfStock.BACKORDER)
                        : release.terms(OrderOrigin.ADMISSION, WhenOutOfStock.CANCEL);
        return Order.ofSale(
                new OrderId(admission.reference()),
                new CustomerId(admission.person()),
                lines.stream()
                        .map(it -> cache.releaseOf(it.itemKey()).line(it.quantity()))
                        .toList(),
                terms,
                OrderTimes.STANDARD,
                now);
    }

    private static EntryResult admission(Admission admission, Instant now) {
        return new EntryResult(
                new SaleId(admission.poolId()),
                new CustomerId(admission.person()),
                EntryOutcome.ADMITTED.name(),
                new OrderId(admission.reference()),
                admission.number(),
                now);
    }

    /// A winner gets the lost order back as a cancelled one, and so an email. If it was paid, the
    /// comparison with the provider's ledger finds the money.
    void lost(List<Admission> admissions) {
        for (var lines : Admission.byReference(admissions)) {
            var admission = lines.getFirst();
            lostOrders.cancel(
                    new OrderId(admission.reference()),
                    new CustomerId(admission.person()),
                    lines.stream()
                            .map(it ->
                                    new OrderLine(
                                            cache.releaseOf(it.itemKey()).plan().productId(),
                                            it.quantity()))
                            .toList(),
                    null,
                    TEXTS.forUnknownReader(
                            currentSettings.get().offeredLanguages(), "release.admissionLost"));
        }
    }
}
