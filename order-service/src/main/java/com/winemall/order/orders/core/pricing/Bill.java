package com.winemall.order.orders.core.pricing;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PricedLine;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Objects;

/// An order's lines and amounts, in minor units.
///
/// @param lines the order lines. Until stock is reserved, they have no names and the amounts are 0
@RecordBuilder
public record Bill(List<LineItem> lines, long subtotal, long discount, long deliveryCost)
        implements BillBuilder.With {

    public Bill {
        lines = List.copyOf(lines);
    }

    public static Bill of(List<LineItem> lines, long deliveryCost) {
        return new Bill(
                lines,
                lines.stream().mapToLong(LineItem::amount).sum(),
                lines.stream().mapToLong(LineItem::discount).sum(),
                deliveryCost);
    }

    /// Returns this bill with the prices and the discount that the saga has decided.
    public Bill priced(OrderCompleted completed) {
        var savings =
                Objects.requireNonNullElse(completed.priceTerms(), PriceTerms.NONE)
                        .savingsByWine(completed.lines());
        var priced =
                completed.lines().stream()
                        .map(it -> priced(it).plusSaving(savings.getOrDefault(it.productId(), 0L)))
                        .toList();
        long ofPromoCode = completed.discount() - priced.stream().mapToLong(LineItem::saving).sum();
        var wines =
                Objects.requireNonNullElse(
                        completed.promoCodeEligibleProductIds(), List.<ProductId>of());
        // The saga waives a remainder that is too small to charge, and that is for all wines.
        long ofWines =
                Math.min(
                        ofPromoCode,
                        priced.stream()
                                .filter(it -> wines.contains(it.productId()))
                                .mapToLong(LineItem::price)
                                .sum());
        return new Bill(
                DiscountShares.add(
                        DiscountShares.add(priced, ofWines, wines), ofPromoCode - ofWines),
                completed.subtotal(),
                completed.discount(),
                completed.total() - completed.subtotal() + completed.discount());
    }

    private LineItem priced(PricedLine line) {
        var ordered = lines.stream().filter(it -> it.productId().equals(line.productId())).toList();
        var expectedPrice =
                ordered.stream()
                        .map(LineItem::expectedPrice)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
        return new LineItem(
                line.productId(),
                line.title(),
                line.unitPrice(),
                line.quantity(),
                expectedPrice,
                0,
                0,
                line.packSize(),
                0,
                ordered.isEmpty() ? null : ordered.getFirst().itemId(),
                0);
    }

    /// Returns this bill with another line for the same wine.
    public Bill with(LineItem line) {
        return of(
                lines.stream()
                        .map(it -> it.productId().equals(line.productId()) ? line : it)
                        .toList(),
                deliveryCost);
    }

    /// Returns a bill of the same wines, without units and without delivery.
    public Bill emptied() {
        return of(lines.stream().map(it -> it.withUnits(0)).toList(), 0);
    }

    /// Returns the promo code's part of the discount.
    public long couponDiscount() {
        return lines.stream().mapToLong(LineItem::couponShare).sum();
    }

    /// Returns the part of the discount that comes from automatic discounts and mixed cases.
    public long saving() {
        return lines.stream().mapToLong(LineItem::saving).sum();
    }

    /// Returns the total without the delivery.
    public long wines() {
        return subtotal - discount;
    }

    public LineItem lineOf(ProductId wine) {
        return lines.stream().filter(it -> it.productId().equals(wine)).findAny().orElseThrow();
    }

    public Bottles bottles() {
        return Bottles.sum(lines, LineItem::bottles);
    }

    /// Returns the units of all lines, in which a case counts once.
    public int units() {
        return lines.stream().mapToInt(LineItem::quantity).reduce(0, Math::addExact);
    }

    /// Returns the lines without those that were cancelled or refunded completely.
    public List<LineItem> remainingLines() {
        return lines.stream().filter(line -> line.quantity() > 0).toList();
    }

    /// Returns whether any wine or goods are left.
    public boolean hasUnits() {
        return lines.stream().anyMatch(line -> line.quantity() > 0);
    }

    public long total() {
        return subtotal - discount + deliveryCost;
    }
}
