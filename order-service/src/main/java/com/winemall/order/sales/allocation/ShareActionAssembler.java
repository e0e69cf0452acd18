package com.winemall.order.sales.allocation;

import static com.winemall.order.sales.web.ActionGuard.decide;

import com.winemall.contracts.CustomerId;
import com.winemall.order.orders.limits.PackSizeRepository;
import com.winemall.order.orders.web.ActionView;
import com.winemall.order.sales.core.rules.AllocationRules;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.shares.AllocationBalances;
import com.winemall.order.sales.core.shares.ShareRules;
import com.winemall.order.sales.web.GrantActions;
import com.winemall.order.sales.web.RequestActions;
import com.winemall.order.sales.web.SaleGate;
import com.winemall.order.sales.web.SaleProblemMapper;
import com.winemall.starter.web.Caller;
import java.time.Clock;
import java.util.function.Function;
import org.springframework.stereotype.Component;

/// Lists the actions on an allocation, by running the checks of their requests in the same order.
@Component
record ShareActionAssembler(
        SaleGate gate, SaleProblemMapper problemMapper, PackSizeRepository packSizes, Clock clock) {

    ShareRules rulesOf(
            Offer offer, CustomerId customer, Function<Sale, AllocationBalances> balances) {
        return new ShareRules(offer, customer, balances, packSizes::of, clock.instant());
    }

    ActionView order(Sale allocation, ShareRules rules, Caller caller) {
        return decide(() -> {
            gate.requireForEntry(caller);
            problemMapper.throwIfRejected(allocation, rules.checkOrder());
        });
    }

    ActionView decline(Sale allocation, ShareRules rules) {
        return decide(
                rules.hasNothingToDecline(),
                () -> problemMapper.throwIfRejected(allocation, rules.checkDecline()));
    }

    RequestActions request(Sale item, ShareRules rules, Caller caller) {
        return new RequestActions(
                decide(() -> {
                    gate.requireForRequestBeyondShare(caller);
                    problemMapper.throwIfRejected(item, rules.checkRequest(item.id()));
                }),
                decide(
                        !rules.hasRequest(item.id()),
                        () ->
                                problemMapper.throwIfRejected(
                                        item, rules.checkRequestWithdrawal(item.id()))));
    }

    GrantActions grant(Sale item, AllocationBalances balances) {
        return new GrantActions(
                decide(() -> {
                    gate.requireSelling();
                    problemMapper.throwIfRejected(
                            item, AllocationRules.checkGrant(item, balances, 1));
                }));
    }
}
