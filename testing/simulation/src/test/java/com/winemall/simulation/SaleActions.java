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
                    new Action("plan a release", 2, context -> plan(context, SaleKind.RELEASE)),
                    new Action(
                            "plan an allocation", 2, context -> plan(context, SaleKind.ALLOCATION)),
                    new Action("plan a ballot", 2, context -> plan(context, SaleKind.BALLOT)),
                    new Action("cancel a sale", 1, SaleActions::cancelSale),
                    new Action(
                            "cancel one wine",
                            2,
                            order -> order.terms().saleId() != null && !order.status().isEnded(),
                            SaleActions::cancelWine),
                    CustomerActions.withAccount(
                            "pay for a win",
                            20,
                            order ->
                                    order.terms().origin() == OrderOrigin.BALLOT
                                            && order.status().awaitsPayment(),
                            SaleActions::payWin),
                    inSale("enter the release", 4, SaleKind.RELEASE, SaleActions::enter),
                    inSale("take a share", 4, SaleKind.ALLOCATION, SaleActions::takeShare),
                    inSale("request more", 1, SaleKind.ALLOCATION, SaleActions::request),
                    inSale("enter the ballot", 12, SaleKind.BALLOT, SaleActions::enterBallot),
                    inSale("leave the ballot", 3, SaleKind.BALLOT, SaleActions::leaveBallot));

    /// How long a sale lasts.
    static final Duration TIME_TO_DECIDE = Duration.ofDays(7);

    private static final Duration TIME_TO_ENTER = Duration.ofHours(40);
    private static final List<Wine> WINES = List.of(Wine.MEURSAULT, Wine.RIOJA, Wine.CHABLIS);

    private SaleActions() {}

    private static void plan(ActionContext context, SaleKind kind) {
        var shop = context.shop();
        boolean isAllocation = kind == SaleKind.ALLOCATION;
        int quantity = isAllocation ? 7 : 3;
        var wines = WINES.subList(0, context.between(1, WINES.size()));
        if (shop.sales.containsKey(kind)
                || wines.stream().anyMatch(it -> shop.available(it) < quantity)) {
            return;
        }
        int minimum = context.oneOf(List.of(0, 0, 2, 3, 7));
        var ballot = kind == SaleKind.BALLOT ? ballotTerms(context) : null;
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
        context.log(
                "The merchant opens the %s for a week, with %d each of %s and a minimum of %d.",
                nameOf(sale), quantity, wines, minimum);
    }

    private static BallotTerms ballotTerms(ActionContext context) {
        var until = context.shop().now().plus(TIME_TO_ENTER);
        return new BallotTerms(
                until, until, until.plus(Duration.ofHours(1)), context.chance(30) ? 1 : null, null);
    }

    private static void cancelSale(ActionContext context) {
        var sale = context.shop().sales.get(context.oneOf(List.of(SaleKind.values())));
        if (sale != null && context.chance(40)) {
            context.shop().run(sale.changeOffer(it -> it.rules().cancel("Corked.")));
            context.log("The merchant cancels the %s.", nameOf(sale));
        }
    }

    private static void cancelWine(ActionContext context) {
        var shop = context.shop();
        var sale = shop.saleOf(context.order()).orElse(null);
        if (sale == null || sale.items().size() == 1) {
            return;
        }
        var item = context.oneOf(sale.items());
        var wine = Wine.of(item.wine());
        var live = sale.orders().stream().filter(it -> !it.status().isEnded()).toList();
        context.log("The merchant cancels the %s of the %s.", wine, nameOf(sale));
        shop.run(sale.changeOffer(it -> it.rules().cancel(item.id(), "Corked.")));
        shop.runJobsOf(sale);
        shop.runJobsOf(sale);
        live.forEach(it -> context.invariants().wineWasCancelled(shop.notesOf(it.id()), wine));
    }

    private static Action inSale(String name, int weight, SaleKind kind, Request request) {
        return new Action(
                name,
                weight,
                context -> {
                    var sale = context.shop().sales.get(kind);
                    if (sale != null) {
                        CustomerActions.shopper(context)
                                .ifPresent(it -> request.play(context, sale, it));
                    }
                });
    }

    /// Chooses units of at least one wine.
    private static Map<SaleId, Integer> choice(ActionContext context, SimulatedSale sale) {
        Map<SaleId, Integer> units = new LinkedHashMap<>();
        var favourite = context.oneOf(sale.items());
        for (var item : sale.items()) {
            if (item == favourite || context.chance(70)) {
                units.put(item.id(), context.between(1, 3));
            }
        }
        return units;
    }

    private static void enter(ActionContext context, SimulatedSale release, Customer customer) {
        var entry = release.pool.enter(customer.id(), choice(context, release), context.chance(50));
        order(context, "enters the release", entry.and(release.pool.write()));
    }

    private static void takeShare(
            ActionContext context, SimulatedSale allocation, Customer customer) {
        var units = choice(context, allocation);
        order(
                context,
                "takes a share",
                allocation.changeShare(customer.id(), it -> it.take(units, null)));
    }

    private static void order(
            ActionContext context, String description, SimulatedService.Following request) {
        var shop = context.shop();
        int before = shop.notes().size();
        shop.run(request);
        if (shop.notes().size() > before) {
            var notes = shop.notes().getLast();
            context.log(
                    "%s %s, and gets %s. This is %s.",
                    notes.customer, description, notes.ordered, notes);
        }
    }

    private static void request(
            ActionContext context, SimulatedSale allocation, Customer customer) {
        var item = context.oneOf(allocation.items());
        var more = Bottles.of(Wine.of(item.wine()), context.between(1, 4));
        context.shop()
                .run(
                        allocation.changeShare(
                                customer.id(),
                                it -> {
                                    if (it.request(item.id(), more.lines().getFirst().quantity())
                                            .isEmpty()) {
                                        context.log("%s requests another %s.", customer, more);
                                    }
                                }));
    }

    private static void enterBallot(ActionContext context, SimulatedSale sale, Customer customer) {
        var choice = choice(context, sale);
        var units = sale.items().stream().map(it -> choice.getOrDefault(it.id(), 0)).toList();
        if (sale.entryRules().checkEntry(units, it -> Wine.of(it).bottles()).isEmpty()) {
            var entry =
                    BallotEntry.of(sale.current().id(), customer.id(), units, context.chance(50));
            sale.ballot.entries.put(entry.person(), entry);
            var requested =
                    choice.keySet().stream()
                            .map(it -> Bottles.of(Wine.of(sale.item(it).wine()), choice.get(it)))
                            .reduce(Bottles.NONE, Bottles::plus);
            context.shop().requestedInBallot.put(customer, requested);
            context.log("%s enters the ballot for %s.", customer, requested);
        }
    }

    private static void leaveBallot(ActionContext context, SimulatedSale sale, Customer customer) {
        if (sale.entryRules().checkOpen().isEmpty()
                && context.shop().requestedInBallot.remove(customer) != null) {
            sale.ballot.cancelEntries(Set.of(customer.id()));
            context.log("%s leaves the ballot.", customer);
        }
    }

    private static void payWin(ActionContext context) {
        if (context.order().terms().origin() == OrderOrigin.BALLOT) {
            CustomerActions.pay(context);
        }
    }

    private static String nameOf(SimulatedSale sale) {
        return sale.current().kind().name().toLowerCase(Locale.ROOT);
    }

    @FunctionalInterface
    private interface Request {
        void play(ActionContext context, SimulatedSale sale, Customer customer);
    }
}
