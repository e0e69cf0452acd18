package com.winemall.order.sales.ballot;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.order.SaleNotice;
import com.winemall.firstcome.pool.Lottery;
import com.winemall.order.orders.limits.PackSizeRepository;
import com.winemall.order.orders.queries.BuyerRepository;
import com.winemall.order.sales.SaleChangeService;
import com.winemall.order.sales.SaleRepository;
import com.winemall.order.sales.core.ballot.BallotEntry;
import com.winemall.order.sales.core.ballot.BallotEntryRules;
import com.winemall.order.sales.core.sale.BallotTerms;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleRejection;
import com.winemall.order.sales.web.EnterSale;
import com.winemall.starter.messaging.outbox.Outbox;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Changes the entries of ballots. Each change shares the lock that closing the list takes alone,
/// so it is either in the list or rejected.
///
/// The email about an entry goes into the outbox with the entry's commit. Its customer therefore
/// has a receipt, whatever happens to the row afterwards.
@Component
@Transactional
public class EnterBallotHandler {

    private static final Logger log = LoggerFactory.getLogger(EnterBallotHandler.class);

    private final BallotRepository ballots;
    private final SaleRepository sales;
    private final BuyerRepository buyers;
    private final PackSizeRepository packSizes;
    private final BallotReceiptSigner receipts;
    private final Outbox outbox;
    private final Clock clock;

    EnterBallotHandler(
            BallotRepository ballots,
            SaleRepository sales,
            BuyerRepository buyers,
            PackSizeRepository packSizes,
            BallotReceiptSigner receipts,
            Outbox outbox,
            Clock clock) {
        this.ballots = ballots;
        this.sales = sales;
        this.buyers = buyers;
        this.packSizes = packSizes;
        this.receipts = receipts;
        this.outbox = outbox;
        this.clock = clock;
    }

    /// Stores entries of one ballot with one commit. Each replaces its customer's earlier one.
    ///
    /// @return one for each entry; empty if it was stored
    public List<Optional<SaleRejection>> handleAll(List<EnterSale> entries) {
        var rules = lock(entries.getFirst().offer().id());
        var offer = rules.offer();
        var isEligible = eligibility(offer, entries);
        Map<CustomerId, BallotRepository.Entrant> accepted = new HashMap<>();
        List<Optional<SaleRejection>> results = new ArrayList<>();
        for (var request : entries) {
            var entry = entryOf(request);
            var rejection =
                    offer.wines().equals(request.offer().wines())
                            ? rules.checkEntry(entry.units(), packSizes::of)
                            : SaleRejection.wrongStatus(
                                    "The wines have just changed; choose again");
            if (rejection.isEmpty() && !isEligible.test(request)) {
                rejection = Optional.of(new SaleRejection.NoShare());
            }
            if (rejection.isEmpty()) {
                var mailboxHash =
                        request.mailboxHash() == null
                                ? null
                                : Lottery.hash(offer.id() + ":" + request.mailboxHash());
                accepted.put(entry.customerId(), new BallotRepository.Entrant(entry, mailboxHash));
            }
            results.add(rejection);
        }
        var changed = ballots.enter(offer.id(), accepted.values(), rules.now());
        outbox.add(
                accepted.values().stream()
                        .map(BallotRepository.Entrant::entry)
                        .filter(it -> changed.contains(it.customerId()))
                        .map(it -> SaleChangeService.outgoing(confirmation(offer, it, rules.now())))
                        .toList());
        return results;
    }

    private SaleNotice confirmation(Offer offer, BallotEntry entry, Instant now) {
        List<SaleNotice.EnteredItem> items = new ArrayList<>();
        for (int i = 0; i < entry.units().size(); i++) {
            var item = offer.items().get(i);
            int units = entry.units().get(i);
            if (units > 0) {
                int packSize = packSizes.of(item.plan().productId());
                items.add(
                        new SaleNotice.EnteredItem(
                                item.wine(), units, packSize > 1 ? packSize : null));
            }
        }
        var terms = BallotTerms.of(offer);
        return new SaleNotice.BallotEntered(
                offer.id(),
                entry.customerId(),
                ticketOf(now),
                offer.first().plan().name(),
                items,
                terms.listClosesAt(),
                terms.drawAt(),
                receipts.ofEntry(offer, entry),
                now);
    }

    public static BallotEntry entryOf(EnterSale request) {
        var offer = request.offer();
        return BallotEntry.of(
                offer.id(),
                request.customerId(),
                offer.items().stream().map(request::quantityOf).toList(),
                request.acceptsFewer());
    }

    /// As in a release, a person can enter only with the account that was theirs at the opening.
    private Predicate<EnterSale> eligibility(Offer offer, List<EnterSale> entries) {
        var safeguards = offer.first().plan().safeguards();
        var opensAt = Collections.min(offer.items().stream().map(Sale::opensAt).toList());
        var customers = entries.stream().map(EnterSale::customerId).toList();
        var former = buyers.findDeleted(customers);
        Set<CustomerId> earlier =
                safeguards.boughtBefore() == null
                        ? Set.of()
                        : buyers.findBuyersBefore(offer.first().createdAt(), customers);
        return it ->
                it.period().includes(opensAt)
                        && !former.contains(it.customerId())
                        && (safeguards.admitsAccount(it.confirmedAt())
                                || earlier.contains(it.customerId()));
    }

    /// A withdrawal is emailed, too, so that the last email about an entry says what the list must
    /// have.
    public Optional<SaleRejection> cancel(SaleId offer, CustomerId customer) {
        var rules = lock(offer);
        var rejection = rules.checkOpen();
        if (rejection.isEmpty() && ballots.entryOf(offer, customer).isPresent()) {
            ballots.recordsOf(offer).cancelEntries(Set.of(customer));
            var notice =
                    new SaleNotice.BallotEntryWithdrawn(
                            offer,
                            customer,
                            ticketOf(rules.now()),
                            rules.offer().first().plan().name(),
                            rules.now());
            outbox.add(SaleChangeService.outgoing(notice));
        }
        return rejection;
    }

    /// Excludes an entry, and sends its customer the reason while the exclusion can still be
    /// reverted.
    ///
    /// @param staff the name of the operator
    public Optional<SaleRejection> exclude(
            SaleId offer, CustomerId customer, String reason, String staff) {
        var rules = lock(offer);
        var rejection = rules.checkExclusion();
        if (rejection.isEmpty() && ballots.exclude(offer, customer, reason, staff, rules.now())) {
            notifyEntrant(
                    new SaleNotice.BallotEntryExcluded(
                            offer,
                            customer,
                            ticketOf(rules.now()),
                            rules.offer().first().plan().name(),
                            reason,
                            BallotTerms.of(rules.offer()).listClosesAt(),
                            rules.now()),
                    "ballot entry excluded");
        }
        return rejection;
    }

    public Optional<SaleRejection> readmit(SaleId offer, CustomerId customer) {
        var rules = lock(offer);
        var rejection = rules.checkReadmission();
        if (rejection.isEmpty() && ballots.readmit(offer, customer)) {
            notifyEntrant(
                    new SaleNotice.BallotEntryReadmitted(
                            offer,
                            customer,
                            ticketOf(rules.now()),
                            rules.offer().first().plan().name(),
                            rules.now()),
                    "ballot entry readmitted");
        }
        return rejection;
    }

    /// An entry can change or be excluded more than once, and each time needs an email of its own.
    private static long ticketOf(Instant now) {
        return ChronoUnit.MICROS.between(Instant.EPOCH, now);
    }

    private void notifyEntrant(SaleNotice notice, String logMessage) {
        outbox.add(List.of(SaleChangeService.outgoing(notice)));
        log.atInfo()
                .addKeyValue("saleId", notice.saleId())
                .addKeyValue("customerId", notice.customerId())
                .log(logMessage);
    }

    private BallotEntryRules lock(SaleId offer) {
        sales.preventChanges(offer);
        return new BallotEntryRules(
                sales.findOffer(offer).orElseThrow(),
                ballots.recordsOf(offer).progress(),
                clock.instant());
    }
}
