package com.winemall.product.discounts;

import com.winemall.contracts.coupon.CouponCommand.DiscountableLine;
import com.winemall.contracts.order.PurchaseVat;
import com.winemall.contracts.pricing.PromoCodeTerms;
import com.winemall.product.discounts.PriceQuoteRequest.PriceQuoteRequestCode;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a basket costs with one promo code.
///
/// @param code the code
/// @param problem why the code does not apply. `FULL_PRICE_ONLY`: its wines are all reduced or
///   discounted already
/// @param discount what the code takes off, in minor units of the shop's currency
/// @param total the total with the code, in minor units of the shop's currency
/// @param vat the VAT included in that total, in minor units of the shop's currency
record QuotedPromoCode(
        String code, @Nullable Problem problem, long discount, long total, long vat) {

    enum Problem {
        BELOW_MINIMUM,
        NO_ELIGIBLE_WINE,
        FULL_PRICE_ONLY
    }

    /// Returns the request's codes, the highest discount first.
    static List<QuotedPromoCode> allOf(
            PriceQuoteRequest request,
            List<DiscountableLine> lines,
            long subtotal,
            long chargeMin) {
        long wines = amountOf(lines);
        return request.codes().stream()
                .map(code -> {
                    var terms = code.terms();
                    var eligible =
                            lines.stream()
                                    .filter(it ->
                                            terms.appliesTo(
                                                    it.productId(), it.type(), it.fullPrice()))
                                    .toList();
                    var problem = problemOf(code, subtotal, lines, eligible);
                    long discount =
                            problem != null
                                    ? 0
                                    : PromoCodeTerms.withSmallRemainder(
                                            terms.discountOn(amountOf(eligible)),
                                            wines,
                                            request.delivery(),
                                            chargeMin);
                    long total = wines - discount + request.delivery();
                    return new QuotedPromoCode(
                            code.code(),
                            problem,
                            discount,
                            total,
                            PurchaseVat.includedIn(total, request.vatPercent()));
                })
                .sorted(Comparator.comparingLong(QuotedPromoCode::total))
                .toList();
    }

    private static @Nullable Problem problemOf(
            PriceQuoteRequestCode code,
            long subtotal,
            List<DiscountableLine> lines,
            List<DiscountableLine> eligible) {
        if (subtotal < code.minimumSubtotal()) {
            return Problem.BELOW_MINIMUM;
        }
        if (!eligible.isEmpty()) {
            return null;
        }
        return lines.stream().anyMatch(it -> code.wines().includes(it.productId(), it.type()))
                ? Problem.FULL_PRICE_ONLY
                : Problem.NO_ELIGIBLE_WINE;
    }

    private static long amountOf(List<DiscountableLine> lines) {
        return lines.stream().mapToLong(DiscountableLine::amount).sum();
    }
}
