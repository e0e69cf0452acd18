package com.winemall.order.sales.web;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import com.winemall.order.sales.core.sale.Eligibility;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.tokens.AccountPeriod;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A customer's request for units of an offer.
///
/// @param eligibility the customer attributes that determine the tier, if the release has tiers
/// @param period the account can enter only releases that open within this period
/// @param confirmedAt when the account's email address was confirmed; null if the token lacks the
///   claim
/// @param mailboxHash the keyed hash of the mailbox; null if the token lacks the claim
/// @param quantities the units by the id of their item; there is at least one, and none is 0
/// @param acceptsFewer whether the customer takes fewer units if too few are left
/// @param key a retry with the same key gets the same result
/// @param ticket the entry queue ticket
/// @param arrivedAt when the entry arrived at the gateway; null for now
@RecordBuilder
public record EnterSale(
        Offer offer,
        CustomerId customerId,
        Eligibility eligibility,
        AccountPeriod period,
        @Nullable Instant confirmedAt,
        @Nullable String mailboxHash,
        Map<SaleId, Integer> quantities,
        boolean acceptsFewer,
        @Nullable String key,
        @Nullable String ticket,
        @Nullable Instant arrivedAt)
        implements EnterSaleBuilder.With {

    /// Returns the first item, which has the offer's id and its shared terms.
    public Sale sale() {
        return offer.first();
    }

    /// Returns the entry that is most likely to be accepted: it takes what is available of each
    /// wine, up to the customer's limit.
    public EnterSale forMost(String unusedKey) {
        var limits =
                offer.items().stream()
                        .collect(
                                Collectors.toMap(
                                        Sale::id,
                                        it -> it.tierSchedule().perCustomer(eligibility)));
        return with().quantities(limits).acceptsFewer(true).key(unusedKey).build();
    }

    /// Returns 0 if the customer does not request this wine.
    public int quantityOf(Sale item) {
        return quantities.getOrDefault(item.id(), 0);
    }
}
