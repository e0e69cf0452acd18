package com.winemall.contracts.order;

import com.winemall.contracts.Alphanumerics;
import com.winemall.contracts.OrderId;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The creditor reference (ISO 11649) that a customer gives with a transfer: `RF`, two check digits
/// and the order's number, as in `RF17 7F50 D1A6`. Banks that know the standard reject a mistyped
/// one. Like their numbers, the references of two orders can be the same, though rarely.
///
/// @param orderNumber the order number, in lower case and without its space, as [OrderId#numbersIn]
///   returns it
public record TransferReference(String orderNumber) {

    private static final Pattern ORDER_NUMBER = Pattern.compile("[0-9a-f]{8}");
    private static final Pattern CANDIDATE = Pattern.compile("rf[0-9]{2}([0-9a-f]{8})");
    private static final BigInteger MODULUS = BigInteger.valueOf(97);

    public TransferReference {
        if (!ORDER_NUMBER.matcher(orderNumber).matches()) {
            throw new IllegalArgumentException("not the number of an order: " + orderNumber);
        }
    }

    public static TransferReference of(OrderId order) {
        return new TransferReference(plain(order.number()));
    }

    /// Returns each reference in a bank's free text whose check digits are right, once. Case,
    /// spaces, punctuation and line breaks are ignored.
    public static List<TransferReference> in(String text) {
        return CANDIDATE
                .matcher(plain(text))
                .results()
                .filter(it -> new TransferReference(it.group(1)).isWrittenAs(it.group()))
                .map(it -> new TransferReference(it.group(1)))
                .distinct()
                .toList();
    }

    /// Returns the electronic format, such as `RF177F50D1A6`.
    public String electronic() {
        var digits =
                (orderNumber + "rf00")
                        .chars()
                        .mapToObj(it -> Integer.toString(Character.digit(it, Character.MAX_RADIX)))
                        .collect(Collectors.joining());
        int check = 98 - new BigInteger(digits).mod(MODULUS).intValue();
        return String.format(Locale.ROOT, "RF%02d%S", check, orderNumber);
    }

    /// Returns the print format, such as `RF17 7F50 D1A6`.
    public String formatted() {
        return electronic().replaceFirst("(.{4})(.{4})(.{4})", "$1 $2 $3");
    }

    private boolean isWrittenAs(String text) {
        return electronic().equalsIgnoreCase(text);
    }

    private static String plain(String text) {
        return Alphanumerics.of(text).toLowerCase(Locale.ROOT);
    }
}
