package com.winemall.order.sales.management;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import com.winemall.order.sales.SaleRepository;
import com.winemall.order.sales.conflicts.StaffDecisionRepository;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.story.StoryRepository;
import com.winemall.order.sales.web.SaleFinder;
import com.winemall.order.sales.web.SaleView;
import com.winemall.order.shop.HolidayCache;
import com.winemall.starter.clients.api.order.SaleLookup;
import com.winemall.starter.clients.api.order.SaleLookup.Opening;
import com.winemall.starter.clients.api.order.SaleLookupApi;
import com.winemall.starter.security.AccessRules;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.web.bind.annotation.RestController;

/// Provides notification-service with a sale's details for reminders, announcements and webhooks
/// (ADR 11), and user-service with the sales that a customer takes part in (ADR 92). These paths
/// have no route from outside, and they also respond in a shop that shows its sales only to adults.
@RestController
class SaleLookupController implements SaleLookupApi {

    private final SaleViewAssembler views;
    private final SaleRepository sales;
    private final StoryRepository stories;
    private final StaffDecisionRepository decisions;
    private final SaleFinder saleFinder;
    private final HolidayCache holidays;
    private final Clock clock;

    SaleLookupController(
            SaleViewAssembler views,
            SaleRepository sales,
            StoryRepository stories,
            StaffDecisionRepository decisions,
            SaleFinder saleFinder,
            HolidayCache holidays,
            Clock clock) {
        this.views = views;
        this.sales = sales;
        this.stories = stories;
        this.decisions = decisions;
        this.saleFinder = saleFinder;
        this.holidays = holidays;
        this.clock = clock;
    }

    @RolesAllowed(AccessRules.SERVICE)
    @Override
    public List<SaleLookup> currentReleases() {
        return lookups(sales.offersOf(sales.currentReleases()));
    }

    @RolesAllowed(AccessRules.SERVICE)
    @Override
    public SaleLookup one(UUID id) {
        return lookups(List.of(saleFinder.offer(id))).getFirst();
    }

    @RolesAllowed(AccessRules.SERVICE)
    @Override
    public List<SaleProgress> recent() {
        var now = clock.instant();
        var recent = sales.offersOf(sales.lastingBeyond(now.minus(Duration.ofDays(30))));
        var soldOut = soldOut(recent);
        return recent.stream()
                .filter(it -> !it.isRemovedItem())
                .map(it -> progress(it, soldOut, now))
                .toList();
    }

    @RolesAllowed(AccessRules.SERVICE)
    @Override
    public List<UUID> runningSalesOf(UUID id) {
        return decisions.runningSalesOf(new CustomerId(id)).stream().map(SaleId::value).toList();
    }

    /// The offer has the stage of the item that is most open.
    private static SaleProgress progress(Offer offer, List<SaleId> soldOut, Instant now) {
        var items =
                offer.items().stream()
                        .map(it ->
                                new ItemProgress(
                                        it.plan().productId().value(),
                                        it.plan().quantity(),
                                        stage(it, soldOut.contains(it.id()), now)))
                        .toList();
        var stage =
                Stream.of(Stage.OPEN, Stage.SOLD_OUT, Stage.SCHEDULED, Stage.ENDED)
                        .filter(candidate -> items.stream().anyMatch(it -> it.stage() == candidate))
                        .findFirst()
                        .orElse(Stage.CANCELED);
        var first = offer.first();
        return new SaleProgress(
                offer.id().value(),
                !first.isAllocation(),
                first.plan().productId().value(),
                stage,
                first.plan().quantity(),
                first.opensAt(),
                first.plan().endsAt(),
                items);
    }

    private static Stage stage(Sale sale, boolean soldOut, Instant now) {
        if (sale.cancellation() != null || sale.deletedAt() != null) {
            return Stage.CANCELED;
        }
        if (sale.isOver(now)) {
            return Stage.ENDED;
        }
        boolean isOpen = sale.isAllocation() ? sale.offersShares(now) : sale.isOpen(now);
        if (!isOpen) {
            return Stage.SCHEDULED;
        }
        return soldOut ? Stage.SOLD_OUT : Stage.OPEN;
    }

    private List<SaleLookup> lookups(List<Offer> offers) {
        var soldOut = soldOut(offers);
        return offers.stream().map(offer -> lookup(offer, soldOut)).toList();
    }

    /// Reads all pools at once. If Redis does not respond, the caller waits for only one timeout,
    /// and the counts come from PostgreSQL.
    private List<SaleId> soldOut(List<Offer> offers) {
        return views
                .of(
                        offers.stream()
                                .flatMap(it -> it.items().stream())
                                .filter(this::offersAllUnits)
                                .toList())
                .stream()
                .filter(view -> view.status() == SaleView.Status.SOLD_OUT)
                .map(SaleView::id)
                .toList();
    }

    private SaleLookup lookup(Offer offer, List<SaleId> soldOut) {
        var now = clock.instant();
        var running = offer.items().stream().filter(it -> !it.isOver(now)).toList();
        var items = running.isEmpty() ? offer.items() : running;
        var sale =
                items.stream().filter(it -> it.missing() == 0).findFirst().orElse(items.getFirst());
        var ballot = sale.plan().ballot();
        var plan = sale.plan();
        var safeguards = plan.safeguards();
        return new SaleLookup(
                offer.id(),
                !sale.isAllocation(),
                plan.name(),
                items.stream().map(SaleLookupController::item).toList(),
                ballot == null ? null : ballot.entriesUntil(),
                openings(sale),
                plan.endsAt(),
                safeguards.lottery(),
                safeguards.confirmedBefore(),
                safeguards.boughtBefore() != null,
                running.isEmpty(),
                ballot == null
                        ? items.stream().map(Sale::id).allMatch(soldOut::contains)
                        : !now.isBefore(ballot.entriesUntil()),
                offer.cancellationMessage(),
                sale.isAllocation() ? null : stories.find(offer.id()).orElse(null));
    }

    private static SaleLookup.Item item(Sale sale) {
        var plan = sale.plan();
        var ofLastTier = plan.tiers().isEmpty() ? null : plan.tiers().getLast().perCustomer();
        int limit = Objects.requireNonNullElse(ofLastTier, plan.perCustomer());
        var supply = new SaleLookup.Supply(plan.quantity(), Math.min(limit, plan.quantity()));
        return new SaleLookup.Item(
                plan.productId(), plan.price(), sale.isAllocation() ? null : supply);
    }

    private boolean offersAllUnits(Sale sale) {
        var now = clock.instant();
        return sale.isRelease()
                && !sale.isOver(now)
                && !now.isBefore(sale.opensAt())
                && sale.tierSchedule().holdbackUnitsAt(now) == 0;
    }

    /// The first tier opens with the release, which an operator may have opened earlier than
    /// planned.
    private List<Opening> openings(Sale sale) {
        List<Opening> openings = new ArrayList<>();
        for (var tier : sale.plan().tiers()) {
            var at = openings.isEmpty() ? sale.opensAt() : tier.opensAt();
            openings.add(new Opening(tier.grade(), tier.groupId(), at, isBlocked(sale, at)));
        }
        return openings.isEmpty()
                ? List.of(Opening.toEveryone(sale.opensAt(), isBlocked(sale, sale.opensAt())))
                : openings;
    }

    private boolean isBlocked(Sale sale, Instant opening) {
        return sale.missing() > 0 || holidays.includes(opening);
    }
}
