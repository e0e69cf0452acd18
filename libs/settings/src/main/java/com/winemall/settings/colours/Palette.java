package com.winemall.settings.colours;

import static com.winemall.settings.colours.Colour.BLACK;
import static com.winemall.settings.colours.Colour.WHITE;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The colours derived from the merchant's accent colour, for the light and the dark theme.
///
/// No colour is rejected. One that would be hard to read is darkened for the light theme, or
/// lightened for the dark theme, just until it has the contrast that WCAG 2.2 demands of text
/// (level AA).
///
/// @param panel the background of status panels, which are dark in both themes
public record Palette(Shades light, Shades dark, Colour panel) {

    static final double CONTRAST_MIN = 4.5;

    /// The colours of the frontend's `tokens.css`.
    static final Palette STANDARD =
            new Palette(
                    new Shades(
                            Colour.of("#0f4a37"),
                            Colour.of("#0a3528"),
                            WHITE,
                            Colour.of("#dfe9e2")),
                    new Shades(
                            Colour.of("#8fd3b2"),
                            Colour.of("#b1e4cb"),
                            Colour.of("#0b1f17"),
                            Colour.of("#1b3329")),
                    Colour.of("#13271e"));

    // These are surfaces of `tokens.css`. In each theme, the well gives text the least contrast.
    private static final Colour LIGHT_SHEET = Colour.of("#fdfdfb");
    private static final Colour LIGHT_WELL = Colour.of("#e9ebe5");
    private static final Colour DARK_PAPER = Colour.of("#0f1412");
    private static final Colour DARK_WELL = Colour.of("#222a26");

    /// @param accent the colour for text, lines and buttons
    /// @param strong the button hover colour
    /// @param onAccent the button text colour
    /// @param wash a tinted background
    public record Shades(Colour accent, Colour strong, Colour onAccent, Colour wash) {}

    /// @param accent the accent colour as `#rrggbb`; null for the default palette
    public static Palette of(@Nullable String accent) {
        if (accent == null) {
            return STANDARD;
        }
        var chosen = Colour.of(accent);
        var lightWash = LIGHT_SHEET.mixedWith(chosen, 12);
        var darkWash = DARK_PAPER.mixedWith(chosen, 18);
        var light = chosen.mixedUntil(BLACK, it -> isReadable(it, LIGHT_WELL, lightWash));
        var dark = chosen.mixedUntil(WHITE, it -> isReadable(it, DARK_WELL, darkWash));
        return new Palette(
                new Shades(light, light.mixedWith(BLACK, 25), WHITE, lightWash),
                new Shades(dark, dark.mixedWith(WHITE, 30), DARK_PAPER, darkWash),
                chosen.mixedUntil(BLACK, it -> it.luminance() <= STANDARD.panel.luminance()));
    }

    private static boolean isReadable(Colour text, Colour... backgrounds) {
        return Stream.of(backgrounds).allMatch(it -> text.contrastWith(it) >= CONTRAST_MIN);
    }

    /// Returns the values of the CSS custom properties, by their names in `tokens.css`.
    public Map<String, String> customProperties() {
        Map<String, String> properties = new LinkedHashMap<>();
        properties.put("--accent", pair(light.accent(), dark.accent()));
        properties.put("--accent-strong", pair(light.strong(), dark.strong()));
        properties.put("--on-accent", pair(light.onAccent(), dark.onAccent()));
        properties.put("--accent-wash", pair(light.wash(), dark.wash()));
        properties.put("--panel", panel.toString());
        return Collections.unmodifiableMap(properties);
    }

    private static String pair(Colour light, Colour dark) {
        return "light-dark(" + light + ", " + dark + ")";
    }
}
