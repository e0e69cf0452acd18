package com.winemall.product.wine;

import com.winemall.starter.web.InvalidField;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The vintage and the packaging of a wine, which distinguish products of the same name.
///
/// @param nonVintage whether the wine is a blend of several years. If this is false and there is no
///   vintage, the year has not been entered
/// @param lwin the wine trade's identifier: 7 digits for the wine, 4 for its vintage, 2 for the
///   bottles in the case, and 5 for the millilitres of a bottle. It may end after the wine or after
///   the vintage, or leave out only the digits for the case
public record Bottling(
        @Nullable Integer vintage,
        boolean nonVintage,
        int bottleMl,
        int packSize,
        @Nullable String lwin) {

    static final String LWIN = "\\d{7}|\\d{11}|\\d{16}|\\d{18}";
    public static final int BOTTLE_ML_DEFAULT = 750;

    private static final int WINE_DIGITS = 7;
    private static final int VINTAGE_DIGITS = 11;
    private static final int PACK_DIGITS = 13;
    private static final int BOTTLE_DIGITS = 5;
    private static final int ALL_DIGITS = 18;

    /// The number that an LWIN has in place of the year for a non-vintage wine.
    private static final int NO_VINTAGE = 1000;

    /// The fields that contradict others.
    public List<InvalidField> contradictions() {
        List<InvalidField> violations = new ArrayList<>();
        if (nonVintage && vintage != null) {
            violations.add(
                    new InvalidField("nonVintage", "must be false for a wine with a vintage"));
        }
        if (lwin != null && lwin.matches(LWIN) && lwin.length() > WINE_DIGITS) {
            int year = digits(lwin, WINE_DIGITS, VINTAGE_DIGITS);
            if (vintage == null ? !nonVintage || year != NO_VINTAGE : year != vintage) {
                violations.add(new InvalidField("lwin", "is for another vintage: " + year));
            }
            int size = digits(lwin, lwin.length() - BOTTLE_DIGITS, lwin.length());
            if (lwin.length() > VINTAGE_DIGITS && size != bottleMl) {
                violations.add(new InvalidField("lwin", "is for bottles of " + size + " ml"));
            }
            if (lwin.length() == ALL_DIGITS
                    && digits(lwin, VINTAGE_DIGITS, PACK_DIGITS) != packSize) {
                violations.add(
                        new InvalidField("lwin", "is for another number of bottles in a case"));
            }
        }
        return violations;
    }

    /// Returns the fields in which the other bottling is another wine. Entering a year that was
    /// missing only describes the same bottles better.
    public List<String> differencesTo(Bottling other) {
        List<String> fields = new ArrayList<>();
        boolean isYearKnown = vintage != null || nonVintage;
        if (isYearKnown
                && (!Objects.equals(vintage, other.vintage) || nonVintage != other.nonVintage)) {
            fields.add("vintage");
        }
        if (bottleMl != other.bottleMl) {
            fields.add("bottleMl");
        }
        if (packSize != other.packSize) {
            fields.add("packSize");
        }
        return fields;
    }

    private static int digits(String lwin, int from, int until) {
        return Integer.parseInt(lwin, from, until, 10);
    }
}
