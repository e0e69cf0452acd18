package com.winemall.starter.web.pictures;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.zxing.WriterException;
import com.google.zxing.qrcode.decoder.ErrorCorrectionLevel;
import com.google.zxing.qrcode.encoder.ByteMatrix;
import com.google.zxing.qrcode.encoder.Encoder;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import javax.imageio.ImageIO;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/// A QR code with error correction level M, which payment codes require. A service that draws one
/// needs ZXing in its pom.
public final class QrCode {

    /// Cameras need some white around the code.
    private static final int MARGIN = 4;

    private static final int PIXELS_PER_MODULE = 8;

    private final ByteMatrix modules;

    private QrCode(ByteMatrix modules) {
        this.modules = modules;
    }

    /// Encodes the text as plain bytes of UTF-8. If ZXing were given the character set, it would
    /// put an ECI marker before the text, for which the format of payment codes does not provide.
    public static QrCode of(String text) {
        var bytes = new String(text.getBytes(UTF_8), ISO_8859_1);
        try {
            return new QrCode(Encoder.encode(bytes, ErrorCorrectionLevel.M).getMatrix());
        } catch (WriterException e) {
            throw new IllegalArgumentException("the text is too long for a QR code", e);
        }
    }

    /// Returns an SVG as a data URI, for the `src` of an `img` on a page.
    public String dataUri() {
        var path = new StringBuilder();
        for (int y = 0; y < size(); y++) {
            for (int x = 0; x < size(); x++) {
                if (isDark(x, y)) {
                    path.append('M').append(x).append(' ').append(y).append("h1v1h-1z");
                }
            }
        }
        var svg =
                """
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %1$s %1$s">\
                <path fill="#fff" d="M0 0h%1$sv%1$sH0z"/><path d="%2$s"/></svg>\
                """
                        .formatted(size(), path);
        return "data:image/svg+xml;base64,"
                + Base64.getEncoder().encodeToString(svg.getBytes(UTF_8));
    }

    /// Returns a PNG for emails, because many email clients do not render SVG.
    public byte[] png() {
        int pixels = size() * PIXELS_PER_MODULE;
        var image = new BufferedImage(pixels, pixels, BufferedImage.TYPE_BYTE_BINARY);
        var raster = image.getRaster();
        for (int y = 0; y < pixels; y++) {
            for (int x = 0; x < pixels; x++) {
                boolean isDark = isDark(x / PIXELS_PER_MODULE, y / PIXELS_PER_MODULE);
                raster.setSample(x, y, 0, isDark ? 0 : 1);
            }
        }
        var file = new ByteArrayOutputStream();
        // ImageIO would otherwise buffer the picture in a temporary file.
        try (var output = new MemoryCacheImageOutputStream(file)) {
            ImageIO.write(image, "png", output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file.toByteArray();
    }

    private int size() {
        return modules.getWidth() + 2 * MARGIN;
    }

    private boolean isDark(int x, int y) {
        return Math.min(x, y) >= MARGIN
                && Math.max(x, y) < size() - MARGIN
                && modules.get(x - MARGIN, y - MARGIN) == 1;
    }
}
