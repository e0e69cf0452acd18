package com.winemall.order.orders.queries;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Tells a customer's own parcel from a gift, for the checkout and for invoices.
public final class RecipientRules {

    private static final Pattern MARK = Pattern.compile("\\p{M}");
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");

    private RecipientRules() {}

    /// People write their own name in another order, and without accents, spaces or a middle name.
    public static boolean isCustomer(String recipient, String customer) {
        if (recipient.equals(customer)) {
            return true;
        }
        var words = wordsOf(recipient);
        var others = wordsOf(customer);
        return !words.isEmpty()
                && !others.isEmpty()
                && (words.containsAll(others)
                        || others.containsAll(words)
                        || String.join("", words).equals(String.join("", others)));
    }

    private static List<String> wordsOf(String name) {
        var plain = MARK.matcher(Normalizer.normalize(name, Normalizer.Form.NFKD)).replaceAll("");
        return WORD.matcher(plain.toLowerCase(Locale.ROOT))
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
