package com.winemall.product.discounts;

import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.PriceRequest;
import com.winemall.contracts.pricing.PriceRequest.OrderedCase;
import com.winemall.contracts.pricing.PromoCodeTerms;
import com.winemall.contracts.pricing.WineSelection;
import jakarta.validation.Valid;
import jakarta.validation.constraints.DecimalMax;
import jakarta.validation.constraints.DecimalMin;
import jakarta.validation.constraints.Digits;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A basket to be priced.
///
/// @param lines all units, including those of the mixed cases
/// @param cases the mixed cases that the lines fill
/// @param promoCodes the coupons and discount codes to compare, of which an order can have one
/// @param deliveryCost the delivery cost that the totals include, in minor units of the shop's
///   currency; defaults to 0
/// @param vatPercent the VAT rate that the prices include, as a percentage
record PriceQuoteRequest(
        @NotNull @Size(max = PriceRequest.LINES_MAX)
                List<@NotNull @Valid PriceQuoteRequestLine> lines,
        @Nullable @Size(max = PriceRequest.CASES_MAX)
                List<@NotNull @Valid PriceQuoteRequestCase> cases,
        @Nullable @Size(max = 101) List<@NotNull @Valid PriceQuoteRequestCode> promoCodes,
        @Nullable @Min(0) @Max(PriceQuoteRequest.AMOUNT_MAX) Long deliveryCost,
        @Nullable @DecimalMin("0") @DecimalMax("100") @Digits(integer = 3, fraction = 4)
                BigDecimal vatPercent) {

    /// No sum of such amounts overflows.
    static final long AMOUNT_MAX = 1_000_000_000_000L;

    List<OrderLine> orderLines() {
        return lines.stream()
                .map(it ->
                        new OrderLine(new ProductId(it.productId()), it.quantity(), it.unitPrice()))
                .toList();
    }

    List<OrderedCase> orderedCases() {
        return cases == null
                ? List.of()
                : cases.stream().map(it -> new OrderedCase(it.caseId(), it.quantity())).toList();
    }

    List<PriceQuoteRequestCode> codes() {
        return Objects.requireNonNullElse(promoCodes, List.of());
    }

    long delivery() {
        return Objects.requireNonNullElse(deliveryCost, 0L);
    }

    boolean hasListPrices() {
        return lines.stream().allMatch(it -> it.unitPrice() == null);
    }

    /// A wine in a basket.
    ///
    /// @param productId the product ID
    /// @param quantity the number of units
    /// @param unitPrice the price in a sale or a backorder, in minor units of the shop's currency.
    ///   Like those orders, a basket with such a price gets no automatic discounts
    record PriceQuoteRequestLine(
            @NotNull UUID productId,
            @Min(1) @Max(999) int quantity,
            @Nullable @Min(0) @Max(AMOUNT_MAX) Long unitPrice) {}

    /// A mixed case in a basket.
    ///
    /// @param caseId the mixed case ID
    /// @param quantity the number of cases
    record PriceQuoteRequestCase(@NotNull UUID caseId, @Min(1) @Max(999) int quantity) {}

    /// A coupon or a discount code, with the `terms` that it was listed or quoted with.
    ///
    /// @param code the code, which the quote repeats
    /// @param minimumSubtotal the minimum order subtotal, in minor units of the shop's currency
    /// @param percent the discount, in percent. A fixed amount is 100 with a `max`
    /// @param max the cap on the discount, in minor units of the shop's currency
    /// @param wines the wines to which the code applies
    /// @param fullPriceOnly whether the code excludes wines that are reduced or save anything
    record PriceQuoteRequestCode(
            @NotNull @Size(max = 64) String code,
            @Min(0) long minimumSubtotal,
            @Min(1) @Max(100) int percent,
            @Nullable @Min(1) Long max,
            @NotNull WineSelection wines,
            boolean fullPriceOnly) {

        PromoCodeTerms terms() {
            return new PromoCodeTerms(percent, max, wines, fullPriceOnly);
        }
    }
}
