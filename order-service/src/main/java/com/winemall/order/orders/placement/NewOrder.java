package com.winemall.order.orders.placement;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.pricing.PriceRequest;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.web.NewFulfilment;
import com.winemall.starter.web.ProblemException;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A request to place an order.
///
/// @param lines the line items
/// @param promoCode the code of one of the customer's coupons, or a discount code
/// @param whenOutOfStock what to do if stock is insufficient: `CANCEL` (the default), or
///   `BACKORDER` to place a backorder
/// @param fulfilment the pick-up or delivery choice
/// @param giftMessage the gift message, which is printed on the packing slip
/// @param termsVersion the version of the terms of sale shown to the customer; defaults to the
///   current version
/// @param confirmedAge the minimum age that the customer confirmed, in years
/// @param cases the mixed cases. Their bottles must also be in `lines`, and a case that these do
///   not fill is ignored
record NewOrder(
        @NotNull @Size(min = 1, max = PriceRequest.LINES_MAX) List<@NotNull @Valid Line> lines,
        @Nullable @Size(min = 1, max = 64) String promoCode,
        @Nullable WhenOutOfStock whenOutOfStock,
        @Nullable @Valid NewFulfilment fulfilment,
        @Nullable @Size(max = 300) String giftMessage,
        @Nullable @Size(min = 1, max = 40) String termsVersion,
        @Nullable @Min(18) @Max(25) Integer confirmedAge,
        @Nullable @Size(max = PriceRequest.CASES_MAX) List<@NotNull @Valid CaseLine> cases) {

    static final int QUANTITY_MAX = 999;

    /// A line item in a new order.
    ///
    /// @param productId the product ID
    /// @param quantity the number of units (bottles or cases)
    /// @param expectedPrice the unit price shown to the customer, in minor units of the shop's
    ///   currency
    record Line(
            @NotNull UUID productId,
            @Min(1) @Max(NewOrder.QUANTITY_MAX) int quantity,
            @Nullable @Min(0) Long expectedPrice) {

        LineItem item() {
            return LineItem.ordered(new ProductId(productId), quantity, expectedPrice);
        }
    }

    /// A mixed case in a new order.
    ///
    /// @param caseId the mixed case ID
    /// @param quantity the number of cases
    record CaseLine(@NotNull UUID caseId, @Min(1) @Max(NewOrder.QUANTITY_MAX) int quantity) {}

    PriceRequest priceRequest(Collection<CustomerGroupId> groups) {
        var ordered =
                Objects.requireNonNullElse(cases, List.<CaseLine>of()).stream()
                        .map(it -> new PriceRequest.OrderedCase(it.caseId(), it.quantity()))
                        .toList();
        return new PriceRequest(List.copyOf(groups), ordered, promoCode != null);
    }

    void requireNoFulfilment() {
        if (fulfilment != null) {
            throw ProblemException.invalid(
                    "fulfilment", "must be absent: the order takes the address of its box");
        }
    }

    void requireOneLineToBackorder() {
        if (whenOutOfStock == WhenOutOfStock.BACKORDER && lines.size() != 1) {
            throw ProblemException.invalid(
                    "lines", "must be exactly one with whenOutOfStock BACKORDER");
        }
    }
}
