package com.winemall.order.invoices;

import com.winemall.order.invoices.document.Invoice;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Decides the address of a buyer who has given no billing address.
final class BuyerRules {

    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");

    private BuyerRules() {}

    /// Gives the buyer the delivery address if the parcel is addressed to them. Any other parcel is
    /// a gift, whose address is not the buyer's.
    static Invoice.Buyer at(Invoice.Delivery delivery, Invoice.Buyer buyer) {
        var recipient = delivery.name();
        return delivery.address() != null && recipient != null && isSame(recipient, buyer.name())
                ? Invoice.Buyer.consumer(buyer.name(), delivery.address())
                : buyer;
    }

    /// People write their own name in another order, and without accents, spaces or a middle name.
    private static boolean isSame(String name, String other) {
        var words = wordsOf(name);
        var others = wordsOf(other);
        return !words.isEmpty()
                && !others.isEmpty()
                && (words.containsAll(others)
                        || others.containsAll(words)
                        || String.join("", words).equals(String.join("", others)));
    }

    private static List<String> wordsOf(String name) {
        var plain = Normalizer.normalize(name, Normalizer.Form.NFKD).replaceAll("\\p{M}", "");
        return WORD.matcher(plain.toLowerCase(Locale.ROOT))
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
