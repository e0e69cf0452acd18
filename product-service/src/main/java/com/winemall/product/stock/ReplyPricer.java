package com.winemall.product.stock;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.reply.StockReply.StockReserved;
import com.winemall.starter.messaging.Outgoing;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Attaches the price terms to `StockReserved` replies. The saga keeps the reply that it accepts,
/// so the terms are not stored with the holds.
@Component
class ReplyPricer {

    private final PriceTermsSource priceTerms;

    ReplyPricer(PriceTermsSource priceTerms) {
        this.priceTerms = priceTerms;
    }

    /// A served backorder gets neither discounts nor mixed cases. It always gets the facts about
    /// its wine, because its hold does not know whether the order has a promo code that needs them.
    ///
    /// @param termsByCommand the terms of the other reservations
    List<Outgoing> withTerms(
            List<Outgoing> replies, Map<CommandId, PriceTerms> termsByCommand, Instant now) {
        var backordered =
                replies.stream()
                        .map(Outgoing::message)
                        .filter(StockReserved.class::isInstance)
                        .map(StockReserved.class::cast)
                        .filter(StockReserved::fromBackorder)
                        .flatMap(it -> it.lines().stream())
                        .map(PricedLine::productId)
                        .collect(Collectors.toSet());
        List<PriceTerms.Wine> wines =
                backordered.isEmpty() ? List.of() : priceTerms.priceFacts(backordered, now);
        return replies.stream()
                .map(reply ->
                        reply.message() instanceof StockReserved reserved
                                ? outgoing(
                                        reserved,
                                        reserved.fromBackorder()
                                                ? factsOnly(reserved, wines)
                                                : termsByCommand.get(reserved.commandId()))
                                : reply)
                .toList();
    }

    private static PriceTerms factsOnly(StockReserved reserved, List<PriceTerms.Wine> wines) {
        var ordered = reserved.lines().stream().map(PricedLine::productId).toList();
        return new PriceTerms(
                wines.stream().filter(it -> ordered.contains(it.productId())).toList(),
                List.of(),
                List.of());
    }

    private static Outgoing outgoing(StockReserved reserved, @Nullable PriceTerms terms) {
        return StockReplies.outgoing(
                new StockReserved(
                        reserved.commandId(),
                        reserved.orderId(),
                        reserved.lines(),
                        reserved.fromBackorder(),
                        terms));
    }
}
