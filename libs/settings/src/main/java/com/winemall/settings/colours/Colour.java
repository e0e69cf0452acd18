package com.winemall.settings.colours;

import java.util.HexFormat;
import java.util.function.Predicate;

/// A colour in sRGB. Each component is between 0 and 255.
public record Colour(int red, int green, int blue) {

    static final Colour BLACK = new Colour(0, 0, 0);
    static final Colour WHITE = new Colour(255, 255, 255);

    /// @param hex the colour as `#rrggbb`
    public static Colour of(String hex) {
        int rgb = HexFormat.fromHexDigits(hex, 1, 7);
        return new Colour(rgb >> 16, rgb >> 8 & 0xff, rgb & 0xff);
    }

    /// Returns the contrast ratio as WCAG 2.2 defines it: 1 for equal colours, and 21 for black and
    /// white.
    double contrastWith(Colour other) {
        double ratio = (luminance() + 0.05) / (other.luminance() + 0.05);
        return Math.max(ratio, 1 / ratio);
    }

    /// Returns the relative luminance as WCAG 2.2 defines it, from 0 for black to 1 for white.
    double luminance() {
        return 0.2126 * linear(red) + 0.7152 * linear(green) + 0.0722 * linear(blue);
    }

    private static double linear(int component) {
        double value = component / 255.0;
        return value <= 0.04045 ? value / 12.92 : Math.pow((value + 0.055) / 1.055, 2.4);
    }

    /// @param percent how much of the other colour the mixture contains
    Colour mixedWith(Colour other, int percent) {
        return new Colour(
                red + (other.red - red) * percent / 100,
                green + (other.green - green) * percent / 100,
                blue + (other.blue - blue) * percent / 100);
    }

    /// Mixes in as little of the other colour as the condition allows, and nothing if it holds
    /// already.
    Colour mixedUntil(Colour other, Predicate<Colour> condition) {
        for (int percent = 0; percent < 100; percent++) {
            var mixture = mixedWith(other, percent);
            if (condition.test(mixture)) {
                return mixture;
            }
        }
        return other;
    }

    /// Returns `#rrggbb`.
    @Override
    public String toString() {
        return "#%02x%02x%02x".formatted(red, green, blue);
    }
}
