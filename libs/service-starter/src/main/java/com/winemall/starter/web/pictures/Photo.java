package com.winemall.starter.web.pictures;

import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import java.awt.RenderingHints;
import java.awt.color.CMMException;
import java.awt.image.BufferedImage;
import java.awt.image.RenderedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.ImageWriteParam;
import javax.imageio.stream.MemoryCacheImageInputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;
import org.springframework.http.MediaType;

/// An uploaded image, as it is served to customers.
///
/// @param type the media type: `image/jpeg` or `image/png`
@SuppressWarnings("ArrayRecordComponent") // isSameAs compares the content
public record Photo(String type, byte[] content) {

    /// A decoded pixel takes up to 8 bytes, so a photo of this size needs 32 MB of memory. The
    /// pages show photos at most 704 pixels high, or twice that on a high-density screen.
    private static final int PIXELS_MAX = 4_000_000;

    /// A photo that is scaled down may have 4,096 pixels on each side. Only some of its pixels are
    /// kept in the heap, but the decoder of a progressive JPEG needs memory for all of them.
    private static final int ORIGINAL_PIXELS_MAX = 17_000_000;

    /// The console scales a photo down to these two limits before it uploads it.
    private static final int SCALED_SIDE_MAX = 1408;

    private static final int SCALED_BYTES_MAX = 256 * 1024;

    private static final float JPEG_QUALITY = 0.9F;

    /// Re-encodes the photo to strip its metadata, which may include the camera's location.
    ///
    /// @throws ProblemException `UNREADABLE_PHOTO`
    public static Photo of(byte[] file) {
        return read(
                file, PIXELS_MAX, (reader, type) -> new Photo(type, encoded(reader.read(0), type)));
    }

    /// Like [#of], for a file that the console has not scaled down, such as a downloaded one.
    ///
    /// @throws ProblemException `UNREADABLE_PHOTO`
    public static Photo scaledDown(byte[] file) {
        return read(file, ORIGINAL_PIXELS_MAX, (reader, _) -> fitted(subsampled(reader)));
    }

    public boolean isSameAs(Photo other) {
        return Arrays.equals(content, other.content);
    }

    private static Photo read(byte[] file, int pixelsMax, Decoding decoding) {
        try (var input = new MemoryCacheImageInputStream(new ByteArrayInputStream(file))) {
            var readers = ImageIO.getImageReaders(input);
            if (!readers.hasNext()) {
                throw unreadable("Send a JPEG or PNG file");
            }
            var reader = readers.next();
            try {
                reader.setInput(input, true, true);
                return decoding.apply(reader, checkedType(reader, pixelsMax));
            } finally {
                reader.dispose();
            }
        } catch (IOException | IllegalArgumentException | CMMException e) {
            // The unchecked exceptions come from a colour profile that does not fit the picture.
            throw unreadable("The file is damaged, or has colours for printing (CMYK)");
        }
    }

    private static String checkedType(ImageReader reader, int pixelsMax) throws IOException {
        var type = reader.getOriginatingProvider().getMIMETypes()[0];
        if (!type.equals(MediaType.IMAGE_JPEG_VALUE) && !type.equals(MediaType.IMAGE_PNG_VALUE)) {
            throw unreadable("Send a JPEG or PNG file");
        }
        // The size is read from the header, before any memory is allocated for the pixels, to stop
        // decompression bombs.
        if ((long) reader.getWidth(0) * reader.getHeight(0) > pixelsMax) {
            throw unreadable("A photo may have at most " + pixelsMax + " pixels");
        }
        return type;
    }

    private static BufferedImage subsampled(ImageReader reader) throws IOException {
        double pixels = (double) reader.getWidth(0) * reader.getHeight(0);
        int step = (int) Math.ceil(Math.sqrt(pixels / PIXELS_MAX));
        var settings = reader.getDefaultReadParam();
        settings.setSourceSubsampling(step, step, 0, 0);
        return reader.read(0, settings);
    }

    /// Only a picture with transparent parts becomes a PNG, because a JPEG is much smaller.
    private static Photo fitted(BufferedImage picture) throws IOException {
        boolean isOpaque = isOpaque(picture);
        var type = isOpaque ? MediaType.IMAGE_JPEG_VALUE : MediaType.IMAGE_PNG_VALUE;
        double side = Math.max(picture.getWidth(), picture.getHeight());
        for (double scale = Math.min(1, SCALED_SIDE_MAX / side); ; scale *= 0.75) {
            var content = encoded(redrawn(picture, scale, isOpaque), type);
            if (content.length <= SCALED_BYTES_MAX) {
                return new Photo(type, content);
            }
        }
    }

    private static boolean isOpaque(BufferedImage picture) {
        if (picture.getColorModel().hasAlpha()) {
            for (int y = 0; y < picture.getHeight(); y++) {
                for (int x = 0; x < picture.getWidth(); x++) {
                    if (picture.getRGB(x, y) >>> 24 != 0xFF) {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    private static BufferedImage redrawn(BufferedImage picture, double scale, boolean isOpaque) {
        var result =
                new BufferedImage(
                        (int) Math.max(1, Math.round(picture.getWidth() * scale)),
                        (int) Math.max(1, Math.round(picture.getHeight() * scale)),
                        isOpaque ? BufferedImage.TYPE_INT_RGB : BufferedImage.TYPE_INT_ARGB);
        var graphics = result.createGraphics();
        try {
            graphics.setRenderingHint(
                    RenderingHints.KEY_INTERPOLATION, RenderingHints.VALUE_INTERPOLATION_BILINEAR);
            graphics.drawImage(picture, 0, 0, result.getWidth(), result.getHeight(), null);
        } finally {
            graphics.dispose();
        }
        return result;
    }

    private static byte[] encoded(RenderedImage picture, String type) throws IOException {
        var content = new ByteArrayOutputStream();
        var writer = ImageIO.getImageWritersByMIMEType(type).next();
        try (var output = new MemoryCacheImageOutputStream(content)) {
            var settings = writer.getDefaultWriteParam();
            if (type.equals(MediaType.IMAGE_JPEG_VALUE)) {
                settings.setCompressionMode(ImageWriteParam.MODE_EXPLICIT);
                settings.setCompressionQuality(JPEG_QUALITY);
            }
            writer.setOutput(output);
            writer.write(null, new IIOImage(picture, null, null), settings);
        } finally {
            writer.dispose();
        }
        return content.toByteArray();
    }

    private static ProblemException unreadable(String detail) {
        return new ProblemException(CommonProblem.UNREADABLE_PHOTO, detail);
    }

    @FunctionalInterface
    private interface Decoding {

        Photo apply(ImageReader reader, String type) throws IOException;
    }
}
