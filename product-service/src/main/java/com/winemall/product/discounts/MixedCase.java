package com.winemall.product.discounts;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PriceTerms.Part;
import com.winemall.product.discounts.MixedCaseView.MixedCasePart;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A mixed case as the merchant has entered it. It has no stock of its own.
///
/// @param price the price in minor units, which is not charged while the wines cost less as singles
record MixedCase(
        UUID id,
        LocalizedText name,
        @Nullable LocalizedText description,
        @Nullable String picture,
        long price,
        List<Part> parts,
        boolean archived) {

    Stream<ProductId> productIds() {
        return parts.stream().map(Part::productId);
    }

    PriceTerms.MixedCase times(int quantity) {
        return new PriceTerms.MixedCase(id, name, price, quantity, parts);
    }

    /// A case that has lost a wine can never be complete again, so it counts as archived.
    MixedCaseView view(ProductsById products) {
        var found =
                parts.stream()
                        .flatMap(part ->
                                products
                                        .find(part.productId())
                                        .map(it -> new MixedCasePart(part.quantity(), it))
                                        .stream())
                        .toList();
        boolean isArchived = archived || found.size() < parts.size();
        long listPrice =
                found.stream().mapToLong(it -> it.product().wine().price() * it.quantity()).sum();
        int bottles =
                found.stream().mapToInt(it -> it.product().wine().packSize() * it.quantity()).sum();
        int available =
                found.stream()
                        .mapToInt(it -> it.product().available() / it.quantity())
                        .min()
                        .orElse(0);
        return new MixedCaseView(
                id,
                name,
                description,
                picture,
                Math.min(price, listPrice),
                listPrice,
                bottles,
                isArchived ? 0 : available,
                isArchived,
                found);
    }
}
