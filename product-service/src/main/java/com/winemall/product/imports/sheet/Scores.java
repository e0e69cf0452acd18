package com.winemall.product.imports.sheet;

import com.winemall.product.imports.text.NumberParser;
import com.winemall.product.wine.Score;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Converts the [Score]s of a wine to and from a cell of a file: `James Suckling 95; Jancis
/// Robinson 17.5/20`.
final class Scores {

    private static final Pattern WRITTEN =
            Pattern.compile(
                    "(?s)(.*?[^\\s:])(?:[\\s:]+|(?<=\\p{L}))(\\d{1,3}(?:[.,]\\d{1,2})?)"
                            + " ?(?:/ ?(\\d{1,3})|점|pts|points)?");

    private Scores() {}

    static String cell(List<Score> scores) {
        return scores.stream().map(Scores::written).collect(Collectors.joining("; "));
    }

    /// Also reads `RP95`, `JS: 95 points` and `파커 95점`.
    ///
    /// @return empty if a part of the cell is not a critic followed by points
    static Optional<List<Score>> ofCell(String cell) {
        List<Score> scores = new ArrayList<>();
        for (var part : cell.split(";", -1)) {
            var written = WRITTEN.matcher(part.strip());
            if (written.matches()) {
                scores.add(
                        new Score(
                                written.group(1),
                                NumberParser.decimal(written.group(2)),
                                written.group(3) == null
                                        ? null
                                        : Integer.valueOf(written.group(3))));
            } else if (!part.isBlank()) {
                return Optional.empty();
            }
        }
        return Optional.of(scores);
    }

    private static String written(Score score) {
        return score.critic()
                + " "
                + score.points().stripTrailingZeros().toPlainString()
                + (Objects.equals(score.outOf(), Score.USUAL_SCALE) ? "" : "/" + score.outOf());
    }
}
