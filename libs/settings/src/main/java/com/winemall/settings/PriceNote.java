package com.winemall.settings;

import com.winemall.settings.delivery.VatRateChange;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a price includes and leaves out.
///
/// @param includesVat whether the shop charges VAT
/// @param plusDelivery whether delivery can cost extra
public record PriceNote(boolean includesVat, boolean plusDelivery) {

    /// Returns the note that pages and emails show beside the price of an offer. It is null outside
    /// the EU.
    public static @Nullable PriceNote of(ShopSettings settings) {
        if (!settings.law().isInEuropeanUnion()) {
            return null;
        }
        var vat = settings.vat();
        var delivery = settings.delivery();
        boolean includesVat =
                Stream.concat(
                                Stream.ofNullable(vat.percent()),
                                vat.changes().stream().map(VatRateChange::percent))
                        .anyMatch(it -> it.signum() > 0);
        boolean plusDelivery =
                delivery.offered()
                        && delivery.tariff().zones().stream()
                                .anyMatch(it -> it.prices().getLast().cost() > 0);
        return new PriceNote(includesVat, plusDelivery);
    }
}
