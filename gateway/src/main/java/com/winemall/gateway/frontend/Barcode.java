package com.winemall.gateway.frontend;

import com.google.zxing.oned.Code128Writer;

/// The barcode of a packing slip: Code 128, as SVG.
final class Barcode {

    /// The width of the quiet zone on each side, in modules. Scanners need it to find the start of
    /// the barcode.
    private static final int QUIET = 10;

    private Barcode() {}

    static String of(String digits) {
        var modules = new Code128Writer().encode(digits);
        var bars = new StringBuilder();
        for (int i = 0; i < modules.length; i++) {
            if (modules[i]) {
                bars.append("M").append(QUIET + i).append(" 0h1v1h-1z");
            }
        }
        return """
        <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %s 1" preserveAspectRatio="none"
             shape-rendering="crispEdges"><path d="%s"/></svg>
        """
                .formatted(modules.length + 2 * QUIET, bars);
    }
}
