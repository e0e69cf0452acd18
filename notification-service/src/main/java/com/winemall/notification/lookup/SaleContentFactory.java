package com.winemall.notification.lookup;

import com.winemall.contracts.Units;
import com.winemall.notification.content.Amount;
import com.winemall.notification.content.NoticeEmail;
import com.winemall.notification.content.Quantity;
import com.winemall.starter.clients.api.order.SaleLookup;
import com.winemall.starter.clients.api.product.WineLookup;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Turns what was looked up into the parts of an email.
public final class SaleContentFactory {

    private SaleContentFactory() {}

    /// Returns null if the release admits every account.
    public static NoticeEmail.@Nullable AccountLimits limits(SaleLookup sale) {
        return sale.confirmedBefore() == null && !sale.boughtBefore()
                ? null
                : new NoticeEmail.AccountLimits(sale.confirmedBefore(), sale.boughtBefore());
    }

    /// Returns the sale's wines at its prices. Do not call this in a transaction, because it calls
    /// product-service.
    public static List<NoticeEmail.FeaturedWine> featured(SaleLookup sale, LookupClient lookups) {
        return sale.items().stream()
                .flatMap(item ->
                        lookups.wine(item.productId()).map(it -> featured(it, item)).stream())
                .toList();
    }

    /// Returns null for a sale of one wine, whose emails have the title of that wine.
    public static @Nullable String offerName(SaleLookup sale) {
        return sale.items().size() > 1 ? sale.name() : null;
    }

    public static NoticeEmail.FeaturedWine featuredAt(WineLookup wine, long unitPrice) {
        return featured(wine, new SaleLookup.Item(wine.id(), unitPrice, null));
    }

    private static NoticeEmail.FeaturedWine featured(WineLookup wine, SaleLookup.Item item) {
        var price = new Amount(Objects.requireNonNullElse(item.price(), wine.price()));
        var packSize = wine.packSize() > 1 ? wine.packSize() : null;
        var supply = item.supply();
        return new NoticeEmail.FeaturedWine(
                wine.id(),
                wine.title(),
                price,
                price.perLitre(wine.bottleMl() * wine.packSize()),
                packSize,
                supply == null
                        ? null
                        : new NoticeEmail.Supply(
                                new Quantity(new Units(supply.quantity()), packSize),
                                new Quantity(new Units(supply.perCustomer()), packSize)));
    }
}
