package com.winemall.simulation;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.sales.core.ballot.BallotEntry;
import com.winemall.order.sales.core.rules.NewAllocationList;
import com.winemall.order.sales.core.sale.BallotTerms;
import com.winemall.order.sales.core.sale.Safeguards;
import com.winemall.order.sales.core.sale.SaleKind;
import com.winemall.order.sales.core.sale.SalePlan;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// What the merchant and the customers do with releases, allocations and ballots in a [History].
final class SaleActions {

    static final List<Action> ALL =
            List.of(
                    new Action("plan a release", 2, turn -> plan(turn, SaleKind.RELEASE)),
                    new Action("plan an allocation", 2, turn -> plan(turn, SaleKind.ALLOCATION)),
                    new Action("plan a ballot", 2, turn -> plan(turn, SaleKind.BALLOT)),
                    new Action("cancel a sale", 1, SaleActions::cancelSale),
                    new Action(
                            "cancel one wine",
                            2,
                            order -> order.saleId() != null && !order.status().isEnded(),
                            SaleActions::cancelWine),
                    CustomerActions.withAccount(
                            "pay for a win",
                            20,
                            order -> order.origin() == OrderOrigin.BALLOT && order.awaitsPayment(),
                            SaleActions::payWin),
                    inSale("enter the release", 4, SaleKind.RELEASE, SaleActions::enter),
                    inSale("take a share", 4, SaleKind.ALLOCATION, SaleActions::takeShare),
                    inSale("request more", 1, SaleKind.ALLOCATION, SaleActions::request),
                    inSale("enter the ballot", 12, SaleKind.BALLOT, SaleActions::enterBallot),
                    inSale("leave the ballot", 1, SaleKind.BALLOT, SaleActions::leaveBallot));

    /// How long a sale lasts.
    static final Duration TIME_TO_DECIDE = Duration.ofDays(7);

    private static final Duration TIME_TO_ENTER = Duration.ofHours(40);
    private static final List<Wine> WINES = List.of(Wine.MEURSAULT, Wine.RIOJA, Wine.CHABLIS);

    private SaleActions() {}

    private static void plan(Turn turn, SaleKind kind) {
        var shop = turn.shop();
        boolean isAllocation = kind == SaleKind.ALLOCATION;
        int quantity = isAllocation ? 7 : 3;
        var wines = WINES.subList(0, turn.between(1, WINES.size()));
        if (shop.sales.containsKey(kind)
                || wines.stream().anyMatch(it -> shop.available(it) < quantity)) {
            return;
        }
        int minimum = turn.oneOf(List.of(0, 0, 2, 3, 7));
        var ballot = kind == SaleKind.BALLOT ? ballotTerms(turn) : null;
        var plans =
                wines.stream()
                        .map(wine ->
                                new SalePlan(
                                        "Spring",
                                        wine.id(),
                                        quantity,
                                        null,
                                        shop.now(),
                                        shop.now().plus(TIME_TO_DECIDE),
                                        isAllocation ? 1 : 3,
                                        false,
                                        null,
                                        List.of(),
                                        null,
                                        Safeguards.NONE,
                                        null,
                                        List.of(),
                                        minimum,
                                        ballot))
                        .toList();
        var sale = shop.schedule(kind, plans);
        if (isAllocation) {
            var list = new LinkedHashMap<CustomerId, List<Integer>>();
            list.put(Customer.KIM.id(), Collections.nCopies(wines.size(), 3));
            list.put(Customer.LEE.id(), Collections.nCopies(wines.size(), 3));
            list.put(Customer.PARK.id(), Collections.nCopies(wines.size(), 1));
            shop.run(
                    sale.changeOffer(
                            it -> new NewAllocationList(list).applyTo(it, StaffActions.STAFF)));
        }
        turn.tell(
                "The merchant opens the %s for a week, with %d each of %s and a minimum of %d.",
                nameOf(sale), quantity, wines, minimum);
    }

    private static BallotTerms ballotTerms(Turn turn) {
        var until = turn.shop().now().plus(TIME_TO_ENTER);
        return new BallotTerms(
                until, until, until.plus(Duration.ofHours(1)), turn.chance(30) ? 1 : null, null);
    }

    private static void cancelSale(Turn turn) {
        var sale = turn.shop().sales.get(turn.oneOf(List.of(SaleKind.values())));
        if (sale != null && turn.chance(40)) {
            turn.shop().run(sale.changeOffer(it -> it.rules().cancel("Corked.")));
            turn.tell("The merchant cancels the %s.", nameOf(sale));
        }
    }

    private static void cancelWine(Turn turn) {
        var shop = turn.shop();
        var sale = shop.saleOf(turn.order()).orElse(null);
        if (sale == null || sale.items().size() == 1) {
            return;
        }
        var item = turn.oneOf(sale.items());
        var wine = Wine.of(item.wine());
        var live = sale.orders().stream().filter(it -> !it.status().isEnded()).toList();
        turn.tell("The merchant cancels the %s of the %s.", wine, nameOf(sale));
        shop.run(sale.changeOffer(it -> it.rules().cancel(item.id(), "Corked.")));
        shop.runJobsOf(sale);
        shop.runJobsOf(sale);
        live.forEach(it -> turn.laws().wineWasCancelled(shop.notesOf(it.id()), wine));
    }

    private static Action inSale(String name, int weight, SaleKind kind, Request request) {
        return new Action(
                name,
                weight,
                turn -> {
                    var sale = turn.shop().sales.get(kind);
                    if (sale != null) {
                        CustomerActions.shopper(turn).ifPresent(it -> request.play(turn, sale, it));
                    }
                });
    }

    /// Chooses units of at least one wine.
    private static Map<SaleId, Integer> choice(Turn turn, SimulatedSale sale) {
        Map<SaleId, Integer> units = new LinkedHashMap<>();
        var favourite = turn.oneOf(sale.items());
        for (var item : sale.items()) {
            if (item == favourite || turn.chance(70)) {
                units.put(item.id(), turn.between(1, 3));
            }
        }
        return units;
    }

    private static void enter(Turn turn, SimulatedSale release, Customer customer) {
        var entry = release.pool.enter(customer.id(), choice(turn, release), turn.chance(50));
        order(turn, "enters the release", entry.and(release.pool.write()));
    }

    private static void takeShare(Turn turn, SimulatedSale allocation, Customer customer) {
        var units = choice(turn, allocation);
        order(
                turn,
                "takes a share",
                allocation.changeShare(customer.id(), it -> it.take(units, null)));
    }

    private static void order(Turn turn, String what, SimulatedService.Following request) {
        var shop = turn.shop();
        int before = shop.notes().size();
        shop.run(request);
        if (shop.notes().size() > before) {
            var notes = shop.notes().getLast();
            turn.tell(
                    "%s %s, and gets %s. This is %s.", notes.customer, what, notes.ordered, notes);
        }
    }

    private static void request(Turn turn, SimulatedSale allocation, Customer customer) {
        var item = turn.oneOf(allocation.items());
        var more = Bottles.of(Wine.of(item.wine()), turn.between(1, 4));
        turn.shop()
                .run(
                        allocation.changeShare(
                                customer.id(),
                                it -> {
                                    if (it.request(item.id(), more.lines().getFirst().quantity())
                                            .isEmpty()) {
                                        turn.tell("%s requests another %s.", customer, more);
                                    }
                                }));
    }

    private static void enterBallot(Turn turn, SimulatedSale sale, Customer customer) {
        var choice = choice(turn, sale);
        var units = sale.items().stream().map(it -> choice.getOrDefault(it.id(), 0)).toList();
        if (sale.entryRules().whyNot(units, it -> Wine.of(it).bottles()).isEmpty()) {
            var entry = BallotEntry.of(sale.current().id(), customer.id(), units, turn.chance(50));
            sale.ballot.entries.put(entry.person(), entry);
            var asked =
                    choice.keySet().stream()
                            .map(it -> Bottles.of(Wine.of(sale.item(it).wine()), choice.get(it)))
                            .reduce(Bottles.NONE, Bottles::plus);
            turn.shop().askedOfBallot.put(customer, asked);
            turn.tell("%s enters the ballot for %s.", customer, asked);
        }
    }

    private static void leaveBallot(Turn turn, SimulatedSale sale, Customer customer) {
        if (sale.entryRules().whyClosed().isEmpty()
                && turn.shop().askedOfBallot.remove(customer) != null) {
            sale.ballot.withdraw(Set.of(customer.id()));
            turn.tell("%s leaves the ballot.", customer);
        }
    }

    private static void payWin(Turn turn) {
        if (turn.order().origin() == OrderOrigin.BALLOT) {
            CustomerActions.pay(turn);
        }
    }

    private static String nameOf(SimulatedSale sale) {
        return sale.current().kind().name().toLowerCase(Locale.ROOT);
    }

    @FunctionalInterface
    private interface Request {
        void play(Turn turn, SimulatedSale sale, Customer customer);
    }
}
