package com.winemall.order.settings;

import com.winemall.settings.ShopSettings;
import com.winemall.settings.sections.DeliveryOffer;
import com.winemall.starter.clients.api.StoredAmount;
import com.winemall.starter.clients.api.StoredAmount.Kind;
import com.winemall.starter.secret.Sha256;
import com.winemall.starter.settings.AmountSource;
import com.winemall.starter.web.ProblemException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Currency;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Amounts are stored without a currency, so 19,000 won would become €190.00. The currency
/// therefore changes only if the shop has no amounts, or the merchant has confirmed them.
@Component
class CurrencyChangePolicy {

    static final int LISTED_MAX = 1_000;

    private static final Comparator<StoredAmount> ORDER =
            Comparator.comparing(StoredAmount::kind)
                    .thenComparing(StoredAmount::name)
                    .thenComparingLong(StoredAmount::amount);

    private final List<AmountSource> sources;

    CurrencyChangePolicy(List<AmountSource> sources) {
        this.sources = sources;
    }

    /// Calls other services, so use it outside a transaction.
    CurrencyPreview preview(ShopSettings shop, Currency currency) {
        var amounts = amountsIn(shop.delivery());
        sources.forEach(source -> amounts.addAll(source.amounts()));
        amounts.removeIf(it -> it.amount() == 0);
        amounts.sort(ORDER);
        return new CurrencyPreview(
                currency.getDefaultFractionDigits(),
                amounts.stream().limit(LISTED_MAX).toList(),
                amounts.size(),
                HexFormat.of().formatHex(Sha256.of(currency + " " + amounts)));
    }

    /// @param confirmation the value from the [#preview] that the merchant has seen
    /// @throws ProblemException `AMOUNTS_NOT_CONFIRMED`
    void requireConfirmed(ShopSettings shop, Currency currency, @Nullable String confirmation) {
        if (currency.equals(shop.region().currency())) {
            return;
        }
        var preview = preview(shop, currency);
        if (preview.total() > 0 && !preview.confirmation().equals(confirmation)) {
            throw new ProblemException(
                    SettingsProblem.AMOUNTS_NOT_CONFIRMED,
                    "Amounts are not converted. Review them at /api/settings/currency-preview, and"
                            + " send its confirmation as confirmedAmounts");
        }
    }

    /// The flat rate counts beside zones, because it applies again when they are removed.
    private static List<StoredAmount> amountsIn(DeliveryOffer delivery) {
        List<StoredAmount> amounts = new ArrayList<>();
        amounts.add(new StoredAmount(Kind.DELIVERY_COST, "", delivery.cost()));
        amounts.add(threshold("", delivery.freeFrom()));
        for (var zone : delivery.zones()) {
            var name = Objects.requireNonNullElse(zone.name(), "");
            zone.prices()
                    .forEach(it ->
                            amounts.add(new StoredAmount(Kind.DELIVERY_COST, name, it.cost())));
            amounts.add(threshold(name, zone.freeFrom()));
        }
        return amounts;
    }

    private static StoredAmount threshold(String zone, @Nullable Long freeFrom) {
        return new StoredAmount(
                Kind.FREE_DELIVERY_FROM, zone, Objects.requireNonNullElse(freeFrom, 0L));
    }

    /// The stored amounts, which keep their number of minor units when the currency changes.
    ///
    /// @param currencyDigits the number of decimals of the new currency
    /// @param amounts the first 1,000 amounts
    /// @param total the number of all amounts
    /// @param confirmation the value to send as `confirmedAmounts`. It is valid for this currency,
    ///   until an amount changes
    record CurrencyPreview(
            int currencyDigits, List<StoredAmount> amounts, int total, String confirmation) {}
}
