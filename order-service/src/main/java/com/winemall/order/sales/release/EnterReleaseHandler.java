package com.winemall.order.sales.release;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import com.winemall.firstcome.admission.AdmissionService;
import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.AdmissionAttempt;
import com.winemall.firstcome.pool.AdmissionResult;
import com.winemall.firstcome.pool.Arrival;
import com.winemall.firstcome.pool.BacklogEntry;
import com.winemall.order.orders.limits.PackSizeRepository;
import com.winemall.order.orders.queries.BuyerRepository;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.sales.web.EnterSale;
import com.winemall.order.sales.web.SaleProblem;
import com.winemall.starter.IdGenerator;
import java.time.Clock;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Admits customers to releases. Eligibility is checked first, and Redis decides the rest. A
/// rejection therefore needs no database, unless the release admits earlier buyers, who have to be
/// looked up.
@Component
public class EnterReleaseHandler {

    private static final String INELIGIBLE = "ineligible";

    private final BuyerRepository buyers;
    private final PackSizeRepository packSizes;
    private final AdmissionService admissions;
    private final EntryHistoryWriter history;

    private final IdGenerator ids;
    private final Clock clock;

    EnterReleaseHandler(
            BuyerRepository buyers,
            PackSizeRepository packSizes,
            AdmissionService admissions,
            EntryHistoryWriter history,
            IdGenerator ids,
            Clock clock) {
        this.buyers = buyers;
        this.packSizes = packSizes;
        this.admissions = admissions;
        this.history = history;

        this.ids = ids;
        this.clock = clock;
    }

    /// Decides about entries of one release together, in their order.
    ///
    /// @return one for each entry; empty if its customer is not eligible. The attempt of a customer
    ///   who gets something completes after its commit.
    public List<Optional<CompletableFuture<AdmissionAttempt>>> handleAll(
            SaleId release, List<EnterSale> entries) {
        var isForPool = forPool(entries);
        var arrivals = entries.stream().filter(isForPool).map(this::arrival).toList();
        var attempts = admissions.attemptAsync(release.value(), arrivals).iterator();
        return entries.stream()
                .map(entry ->
                        isForPool.test(entry)
                                ? Optional.of(attempts.next().thenApply(it -> finish(entry, it)))
                                : reject(entry)
                                        .<AdmissionAttempt>map(AdmissionAttempt.Decided::new)
                                        .map(CompletableFuture::completedFuture))
                .toList();
    }

    /// Decides about the customer's largest entry as [#handleAll] would, and changes nothing.
    ///
    /// @return empty if the entry would be taken
    /// @throws ProblemException if the customer is not eligible
    Optional<AdmissionResult> check(EnterSale validated) {
        var entry = validated.forMost(ids.next().toString());
        if (forPool(List.of(entry)).test(entry)) {
            return admissions.check(entry.sale().id().value(), arrival(entry));
        }
        if (isOpen(entry)) {
            throw SaleProblem.ineligible();
        }
        return Optional.of(notOpen(entry));
    }

    /// Rejects the customers who have no admission if the release is sold out, and adds them to the
    /// entry history.
    ///
    /// @return the indexes of the rejected entries
    public BitSet rejectIfSoldOut(SaleId release, List<BacklogEntry> backlog) {
        var rejected = admissions.rejectIfSoldOut(release.value(), backlog);
        var now = clock.instant();
        rejected.stream()
                .forEach(i ->
                        history.add(
                                release,
                                new CustomerId(backlog.get(i).person()),
                                EntryOutcome.SOLD_OUT,
                                now));
        return rejected;
    }

    /// Determines which of these entries of one release go on to its pool.
    private Predicate<EnterSale> forPool(List<EnterSale> entries) {
        var earlier = earlierBuyers(entries);
        return entry ->
                isOpen(entry)
                        && overUnknownLimit(entry).isEmpty()
                        && isEligible(entry)
                        && (isAccountAdmitted(entry) || earlier.contains(entry.customerId()));
    }

    private static boolean isOpen(EnterSale entry) {
        return entry.offer().items().stream().anyMatch(it -> it.status() == SaleStatus.OPEN);
    }

    /// The pool does not know the limit of a wine that has not joined it.
    private static Optional<AdmissionResult> overUnknownLimit(EnterSale entry) {
        return entry.offer().items().stream()
                .filter(it ->
                        it.status() != SaleStatus.OPEN
                                && entry.quantityOf(it)
                                        > it.tierSchedule().perCustomer(entry.eligibility()))
                .findFirst()
                .map(it ->
                        new AdmissionResult.TooMany(
                                it.tierSchedule().perCustomer(entry.eligibility())));
    }

    private static boolean isAccountAdmitted(EnterSale entry) {
        return entry.sale().plan().safeguards().admitsAccount(entry.confirmedAt());
    }

    /// Returns the customers who have bought before. It queries only those whose admission depends
    /// on that.
    private Set<CustomerId> earlierBuyers(List<EnterSale> entries) {
        var candidates =
                entries.stream()
                        .filter(it ->
                                it.sale().plan().safeguards().boughtBefore() != null
                                        && !isAccountAdmitted(it))
                        .map(EnterSale::customerId)
                        .toList();
        return candidates.isEmpty()
                ? Set.of()
                : buyers.findBuyersBefore(entries.getFirst().sale().createdAt(), candidates);
    }

    /// Returns empty if the release is open, and the customer is not eligible.
    private Optional<AdmissionResult> reject(EnterSale entry) {
        if (isOpen(entry)) {
            var tooMany = overUnknownLimit(entry);
            if (tooMany.isPresent()) {
                return tooMany;
            }
            admissions.count(entry.sale().id().value(), INELIGIBLE);
            recordRejection(entry, EntryOutcome.INELIGIBLE);
            return Optional.empty();
        }
        return Optional.of(finish(entry, notOpen(entry)));
    }

    private static AdmissionResult notOpen(EnterSale entry) {
        return entry.offer().items().stream().allMatch(it -> it.status().isOver())
                ? new AdmissionResult.Closed()
                : new AdmissionResult.NotOpen();
    }

    private AdmissionAttempt finish(EnterSale entry, AdmissionAttempt attempt) {
        return attempt instanceof AdmissionAttempt.Decided(var result)
                ? new AdmissionAttempt.Decided(finish(entry, result))
                : attempt;
    }

    /// A person with several accounts can enter with only one of them: the account whose period
    /// includes the release's opening.
    private static boolean isEligible(EnterSale entry) {
        return entry.period().includes(entry.sale().opensAt());
    }

    private Arrival arrival(EnterSale entry) {
        int minimum = entry.sale().plan().minimumBottles();
        return new Arrival(
                entry.customerId().value(),
                ids.next(),
                entry.key(),
                entry.offer().items().stream()
                        .filter(it -> minimum > 0 || entry.quantityOf(it) > 0)
                        .map(it -> line(entry, it, minimum))
                        .toList(),
                minimum,
                entry.acceptsFewer(),
                entry.ticket(),
                entry.arrivedAt(),
                entry.sale().plan().safeguards().lottery());
    }

    /// The size of a case matters only for a minimum, so other entries do not look it up.
    private Arrival.Line line(EnterSale entry, Sale item, int minimum) {
        return new Arrival.Line(
                item.item().position(),
                entry.quantityOf(item),
                minimum > 0 ? packSizes.of(item.plan().productId()) : 1,
                item.tierSchedule().of(entry.eligibility()));
    }

    /// Returns the result for the customer, and adds a rejection to the entry history.
    private AdmissionResult finish(EnterSale entry, AdmissionResult decided) {
        var result = decided instanceof AdmissionResult.Closed ? replayAdmission(entry) : decided;
        var outcome = rejectionOf(result);
        if (outcome != null) {
            recordRejection(entry, outcome);
        }
        return result;
    }

    /// Handles an entry to a closed pool. If an earlier request with the same key was admitted, its
    /// response may have been lost, so the admission is returned again.
    private AdmissionResult replayAdmission(EnterSale entry) {
        if (entry.key() == null) {
            return new AdmissionResult.Closed();
        }
        return switch (admissions.status(entry.sale().id().value(), entry.customerId().value())) {
            case AdmissionResult.Admitted admitted
                    when entry.key().equals(admitted.admission().request()) ->
                    matches(entry, admitted.lines()) ? admitted : new AdmissionResult.KeyReused();
            case AdmissionResult.NotReady notReady -> notReady;
            default -> new AdmissionResult.Closed();
        };
    }

    private static boolean matches(EnterSale entry, List<Admission> lines) {
        return (entry.acceptsFewer() || lines.size() == entry.quantities().size())
                && lines.stream()
                        .allMatch(it ->
                                it.matchesRequest(
                                        entry.quantityOf(entry.offer().itemAt(it.item())),
                                        entry.acceptsFewer()));
    }

    private void recordRejection(EnterSale entry, EntryOutcome outcome) {
        history.add(entry.sale().id(), entry.customerId(), outcome, clock.instant());
    }

    /// Returns null unless the history lists this rejection. [ReleaseAdmissionHandler] records
    /// admissions and waitlist positions, because those are stored even if their request fails.
    private static @Nullable EntryOutcome rejectionOf(AdmissionResult result) {
        return switch (result) {
            case AdmissionResult.AlreadyIn _ -> EntryOutcome.ALREADY_ENTERED;
            case AdmissionResult.SoldOut _ -> EntryOutcome.SOLD_OUT;
            case AdmissionResult.NotOpen _, AdmissionResult.Paused _ -> EntryOutcome.SALE_NOT_OPEN;
            case AdmissionResult.Closed _ -> EntryOutcome.SALE_CLOSED;
            case AdmissionResult.Admitted _,
                    AdmissionResult.Waitlisted _,
                    AdmissionResult.Queued _,
                    AdmissionResult.InLottery _,
                    AdmissionResult.TooMany _,
                    AdmissionResult.BelowMinimum _,
                    AdmissionResult.KeyReused _,
                    AdmissionResult.UnknownTicket _,
                    AdmissionResult.NotReady _,
                    AdmissionResult.Rejected _ ->
                    null;
        };
    }
}
