package com.winemall.product.imports.text;

import com.winemall.product.wine.Wine;
import java.math.RoundingMode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A unit in which lists give the size of a bottle.
public enum SizeUnit {
    ML(0, "ml|㎖|mill?ilit(?:er|r[eoi])s?|volymiml"),
    CL(1, "cl|centilit(?:er|r[eoi])s?"),
    L(3, "l|ltr?s?|lit(?:ers?|res?|ros?|ri|raa?)|리터");

    /// In millilitres. They are so far apart that the numbers of a column show its unit.
    public static final List<Integer> USUAL_SIZES =
            List.of(
                    50, 100, 187, 200, 250, 300, 330, 350, 355, 360, 375, 500, 620, 700, 720, 750,
                    1000, 1500, 1750, 2000, 2250, 3000, 4000, 4500, 5000, 6000);

    /// Lists that give litres with two decimals have rounded these sizes.
    private static final Map<Integer, Integer> ROUNDED_LITRES =
            Map.of(370, 375, 380, 375, 190, 187);

    private static final Pattern THOUSANDS = Pattern.compile("(?<=^\\d{1,2})[.,](?=\\d{3}$)");

    private final int zeros;
    private final Pattern names;

    SizeUnit(int zeros, String names) {
        this.zeros = zeros;
        this.names = Pattern.compile(names, Pattern.CASE_INSENSITIVE);
    }

    /// Returns a regular expression for the names of all units.
    static String anyName() {
        return Stream.of(values()).map(it -> it.names.pattern()).collect(Collectors.joining("|"));
    }

    public static Optional<SizeUnit> named(String word) {
        return Stream.of(values()).filter(it -> it.names.matcher(word).matches()).findFirst();
    }

    /// Returns the unit that makes usual sizes of at least half of the numbers, and of more than
    /// any other unit does.
    public static Optional<SizeUnit> inferredFrom(List<String> numbers) {
        var usual =
                Stream.of(values())
                        .map(unit ->
                                numbers.stream()
                                        .map(unit::millilitres)
                                        .filter(USUAL_SIZES::contains)
                                        .count())
                        .toList();
        var most = Collections.max(usual);
        return most * 2 >= numbers.size() && Collections.frequency(usual, most) == 1
                ? Optional.of(values()[usual.indexOf(most)])
                : Optional.empty();
    }

    public static boolean isPossible(int millilitres) {
        return millilitres >= Wine.BOTTLE_ML_MIN && millilitres <= Wine.BOTTLE_ML_MAX;
    }

    /// @param digits a number below 100,000 with at most one mark
    public int millilitres(String digits) {
        var number =
                NumberParser.decimal(
                        this == ML ? THOUSANDS.matcher(digits).replaceFirst("") : digits);
        int millilitres =
                number.movePointRight(zeros).setScale(0, RoundingMode.HALF_DOWN).intValue();
        return this == L ? ROUNDED_LITRES.getOrDefault(millilitres, millilitres) : millilitres;
    }
}
