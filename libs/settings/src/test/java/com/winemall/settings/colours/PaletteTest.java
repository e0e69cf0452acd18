package com.winemall.settings.colours;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.winemall.settings.colours.Palette.Shades;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class PaletteTest {

    private static final int LIGHT = 1;
    private static final int DARK = 2;

    private final String tokens =
            Files.readString(Path.of("../../frontend/src/main/web/common/tokens.css"));

    PaletteTest() throws IOException {}

    @Test
    void contrast_is_that_of_wcag() {
        assertThat(Colour.BLACK.contrastWith(Colour.WHITE)).isCloseTo(21, within(0.001));
        assertThat(Colour.WHITE.contrastWith(Colour.of("#767676"))).isCloseTo(4.54, within(0.01));
    }

    @Test
    void without_a_choice_the_colours_are_those_of_the_pages() {
        Palette.of(null)
                .customProperties()
                .forEach((name, value) -> assertThat(tokens).contains(name + ": " + value + ";"));
    }

    @Test
    void a_colour_is_changed_only_in_the_look_in_which_it_is_hard_to_read() {
        var burgundy = Palette.of("#7b1e3a");
        var gold = Palette.of("#ffd700");

        assertThat(burgundy.light().accent()).hasToString("#7b1e3a");
        assertThat(burgundy.dark().accent().luminance())
                .isGreaterThan(Colour.of("#7b1e3a").luminance());
        assertThat(gold.dark().accent()).hasToString("#ffd700");
        assertThat(gold.light().accent().contrastWith(token("well", LIGHT))).isBetween(4.5, 4.7);
    }

    @Test
    void with_any_colour_all_text_is_readable_in_both_looks() {
        for (int red = 0; red <= 255; red += 51) {
            for (int green = 0; green <= 255; green += 17) {
                for (int blue = 0; blue <= 255; blue += 85) {
                    var chosen = new Colour(red, green, blue);
                    var palette = Palette.of(chosen.toString());

                    assertThat(leastContrast(palette.light(), LIGHT))
                            .as("%s, light", chosen)
                            .isGreaterThanOrEqualTo(4.5);
                    assertThat(leastContrast(palette.dark(), DARK, palette.panel()))
                            .as("%s, dark", chosen)
                            .isGreaterThanOrEqualTo(4.5);
                }
            }
        }
    }

    private double leastContrast(Shades shades, int look, Colour... furtherSurfaces) {
        var surfaces = new ArrayList<>(List.of(furtherSurfaces));
        surfaces.addAll(
                List.of(
                        token("paper", look),
                        token("sheet", look),
                        token("well", look),
                        shades.wash()));
        double least =
                Math.min(
                        shades.onAccent().contrastWith(shades.accent()),
                        shades.onAccent().contrastWith(shades.strong()));
        for (var text : List.of(shades.accent(), token("ink", look), token("ink-soft", look))) {
            for (var surface : surfaces) {
                least = Math.min(least, text.contrastWith(surface));
            }
        }
        return least;
    }

    private Colour token(String name, int look) {
        var pair =
                Pattern.compile("--" + name + ": light-dark\\((#\\w+), (#\\w+)\\)").matcher(tokens);
        return Colour.of(pair.results().findFirst().orElseThrow().group(look));
    }
}
