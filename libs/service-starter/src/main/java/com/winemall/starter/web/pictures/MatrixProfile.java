package com.winemall.starter.web.pictures;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.awt.color.ColorSpace;
import java.awt.color.ICC_Profile;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.IntStream;

/// Builds an ICC matrix/TRC profile from a gamma and chromaticities (ICC.1, annexes E and F).
final class MatrixProfile {

    private static final double[] D50 = {0.9642, 1, 0.8249};

    /// The columns of the Bradford matrix, which adapts colours to another white point.
    private static final double[][] BRADFORD = {
        {0.8951, -0.7502, 0.0389}, {0.2664, 1.7135, -0.0685}, {-0.1614, 0.0367, 1.0296}
    };

    private static final int[] COLORANT_TAGS = {
        ICC_Profile.icSigRedColorantTag,
        ICC_Profile.icSigGreenColorantTag,
        ICC_Profile.icSigBlueColorantTag
    };
    private static final int[] CURVE_TAGS = {
        ICC_Profile.icSigRedTRCTag, ICC_Profile.icSigGreenTRCTag, ICC_Profile.icSigBlueTRCTag
    };

    private MatrixProfile() {}

    /// @param xy the x and y of white, red, green and blue
    /// @throws IllegalArgumentException if the three colours do not enclose the white
    static ICC_Profile of(double gamma, double[] xy) {
        var profile =
                ICC_Profile.getInstance(
                        ICC_Profile.getInstance(ColorSpace.CS_LINEAR_RGB).getData());
        var white = cones(xy, 0);
        double[][] primaries = {cones(xy, 2), cones(xy, 4), cones(xy, 6)};
        var weights = solve(primaries, white);
        if (!Arrays.stream(weights).allMatch(it -> it > 0 && Double.isFinite(it))) {
            throw new IllegalArgumentException("Impossible chromaticities");
        }
        var d50 = times(BRADFORD, D50);
        for (int colour = 0; colour < 3; colour++) {
            var adapted = new double[3];
            for (int i = 0; i < 3; i++) {
                adapted[i] = primaries[colour][i] * weights[colour] * d50[i] / white[i];
            }
            var colorant = ByteBuffer.allocate(20);
            colorant.put("XYZ ".getBytes(ISO_8859_1)).putInt(0);
            for (double value : solve(BRADFORD, adapted)) {
                colorant.putInt((int) Math.round(value * 0x10000));
            }
            profile.setData(COLORANT_TAGS[colour], colorant.array());
            var curve = ByteBuffer.allocate(14);
            curve.put("curv".getBytes(ISO_8859_1)).putInt(0).putInt(1);
            curve.putShort((short) Math.round(gamma * 0x100));
            profile.setData(CURVE_TAGS[colour], curve.array());
        }
        return profile;
    }

    private static double[] cones(double[] xy, int index) {
        double x = xy[index];
        double y = xy[index + 1];
        return times(BRADFORD, new double[] {x, y, 1 - x - y});
    }

    private static double[] times(double[][] columns, double[] v) {
        return IntStream.range(0, 3)
                .mapToDouble(
                        i -> columns[0][i] * v[0] + columns[1][i] * v[1] + columns[2][i] * v[2])
                .toArray();
    }

    /// Solves a linear system by Cramer's rule.
    private static double[] solve(double[][] columns, double[] v) {
        double whole = determinant(columns[0], columns[1], columns[2]);
        return new double[] {
            determinant(v, columns[1], columns[2]) / whole,
            determinant(columns[0], v, columns[2]) / whole,
            determinant(columns[0], columns[1], v) / whole
        };
    }

    private static double determinant(double[] a, double[] b, double[] c) {
        return a[0] * (b[1] * c[2] - b[2] * c[1])
                - a[1] * (b[0] * c[2] - b[2] * c[0])
                + a[2] * (b[0] * c[1] - b[1] * c[0]);
    }
}
