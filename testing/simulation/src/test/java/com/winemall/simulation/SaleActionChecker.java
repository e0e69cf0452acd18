package com.winemall.simulation;

import static com.winemall.simulation.SaleWorld.require;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import com.winemall.order.sales.core.allocation.AllocationLogEntry.Action;
import com.winemall.order.sales.core.ballot.BallotEntryRules;
import com.winemall.order.sales.core.rules.AllocationRules;
import com.winemall.order.sales.core.rules.LockedSale;
import com.winemall.order.sales.core.sale.SaleRejection;
import com.winemall.order.sales.core.shares.AllocationOrderResult;
import com.winemall.order.sales.core.shares.LockedShare;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Reads the actions of a share or an entry, and then makes the request. An offered action has to
/// succeed, and a blocked one has to fail for the stated reason.
final class SaleActionChecker {

    private SaleActionChecker() {}

    /// Orders as the page would: an offered order takes all units that are in the allotment, and a
    /// blocked one tries all that the share shows.
    static void order(SimulatedSale sale, LockedShare share, CustomerId customer, Instant now) {
        var stated = share.rules().checkOrder();
        Map<SaleId, Integer> units = new TreeMap<>();
        for (var item : sale.items()) {
            var balances = item.balancesOf(customer);
            if (item.current().offersShares(now) && balances.isListed(customer)) {
                units.put(
                        item.id(),
                        stated.isPresent()
                                ? balances.remaining(customer)
                                : balances.shareOf(customer).quantity()
                                        - balances.drawn(customer, Action.TAKEN));
            }
        }
        units.values().removeIf(it -> it <= 0);
        var result = share.take(units.isEmpty() ? Map.of(sale.current().id(), 1) : units, null);
        agree("order", stated, rejectionOf(result));
    }

    /// A blocked order is not possible with any quantities.
    static AllocationOrderResult order(LockedShare share, Map<SaleId, Integer> units) {
        var stated = share.rules().checkOrder();
        var result = share.take(units, null);
        require(
                stated.isEmpty() || rejectionOf(result).isPresent(),
                "an order was blocked by " + stated + ", and " + units + " was placed");
        return result;
    }

    static void decline(LockedShare share) {
        agree("leave", share.rules().checkDecline(), share.decline());
    }

    static void request(LockedShare share, SaleId item, int units) {
        var stated =
                units > 0
                        ? share.rules().checkRequest(item)
                        : share.rules().checkRequestWithdrawal(item);
        agree("request " + units, stated, share.request(item, units));
    }

    static AllocationOrderResult grant(
            LockedSale item, CustomerId customer, int units, String staff) {
        var stated = AllocationRules.checkGrant(item.current(), item.list().balances(), 1);
        var result = item.list().grantManually(customer, units, staff);
        if (stated.isPresent() || units == 1) {
            agree("grant", stated.map(Object::getClass), rejectionOf(result).map(Object::getClass));
        }
        return result;
    }

    /// A blocked entry in a ballot is not possible with any quantities. An offered one is refused
    /// only for the wines and the quantities that it names.
    static void enterBallot(BallotEntryRules rules, Optional<SaleRejection> result) {
        var stated = rules.checkLargestEntry(_ -> 1);
        require(
                stated.isEmpty() || result.isPresent(),
                "an entry was blocked by " + stated + ", and taken");
        if (rules.checkOpen().isPresent()) {
            agree("enter", stated, result);
        }
        require(
                stated.isEmpty()
                        == (rules.checkOpen().isEmpty()
                                && rules.offer().items().stream()
                                        .anyMatch(it -> it.isOpen(rules.now()))),
                "an entry is " + stated + " in " + rules.offer());
    }

    private static Optional<SaleRejection> rejectionOf(AllocationOrderResult result) {
        return result instanceof AllocationOrderResult.Rejected(var rejection)
                ? Optional.of(rejection)
                : Optional.empty();
    }

    private static void agree(String action, Optional<?> stated, Optional<?> result) {
        require(stated.equals(result), action + " was stated as " + stated + ", and got " + result);
    }
}
