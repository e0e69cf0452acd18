package com.winemall.simulation;

import static com.winemall.simulation.SaleWorld.require;

import com.winemall.contracts.CustomerId;
import com.winemall.firstcome.pool.Lottery;
import com.winemall.order.orders.core.LineItem;
import com.winemall.order.sales.core.Ballot;
import com.winemall.order.sales.core.BallotTerms;
import com.winemall.order.sales.core.Offer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/// What holds for every ballot after its end.
record BallotLaws(SimulatedSale sale) {

    void check() {
        var list = sale.ballot.progress().list();
        if (list != null && sale.current().deletedAt() == null) {
            require(
                    list.lots() == sale.ballot.entries.size(),
                    "the entries have changed after the list closed");
            theResultFollowsFromTheList(list);
        }
        sale.ballot.entries.values().forEach(it -> hasOneOutcome(it.customerId()));
    }

    /// Draws again at one go, as a visitor would.
    private void theResultFollowsFromTheList(Ballot.ClosedList list) {
        var beacon = sale.ballot.progress().beacon();
        require(
                (beacon == null) == (BallotTerms.of(sale.offer()).beacon() == null),
                "the draw did not wait for the beacon");
        var seed =
                sale.ballot.lottery().secret() + ":" + (beacon == null ? "" : beacon.randomness());
        List<String> winners = new ArrayList<>();
        for (var item : sale.items()) {
            int position = item.current().item().position();
            int free = list.quantities().get(position);
            var lots =
                    sale.ballot.entries.values().stream()
                            .filter(it -> it.units().get(position) > 0)
                            .sorted(
                                    Comparator.comparing(it ->
                                            Lottery.hash(
                                                    seed + ":" + item.wine() + ":" + it.person())))
                            .toList();
            for (var lot : lots) {
                int asked = lot.units().get(position);
                int units = lot.acceptsFewer() ? Math.min(asked, free) : asked;
                if (units > 0
                        && units <= free
                        && Collections.frequency(winners, lot.person()) < winsMax()) {
                    var line =
                            "{\"productId\":\"%s\",\"place\":%d,\"person\":\"%s\",\"units\":%d,"
                                    .formatted(
                                            item.wine(),
                                            lots.indexOf(lot) + 1,
                                            lot.person(),
                                            units);
                    require(
                            sale.ballot.result.get(winners.size()).startsWith(line),
                            "the result lacks " + line);
                    winners.add(lot.person());
                    free -= units;
                }
            }
        }
        require(sale.ballot.result.size() == winners.size() + 1, "the result has too many lines");
    }

    private void hasOneOutcome(CustomerId customer) {
        var wines =
                sale.orders().stream()
                        .filter(it -> it.customerId().equals(customer))
                        .flatMap(it -> it.lines().stream())
                        .map(LineItem::productId)
                        .toList();
        require(
                wines.size() <= winsMax() && Set.copyOf(wines).size() == wines.size(),
                customer + " has won " + wines);
        require(
                !wines.isEmpty()
                        || sale.notices().stream().anyMatch(it -> it.customerId().equals(customer)),
                customer + " was not told the result");
    }

    private int winsMax() {
        return Objects.requireNonNullElse(BallotTerms.of(sale.offer()).winsMax(), Offer.ITEMS_MAX);
    }
}
