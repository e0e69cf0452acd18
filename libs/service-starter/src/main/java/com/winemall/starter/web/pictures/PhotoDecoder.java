package com.winemall.starter.web.pictures;

import com.twelvemonkeys.imageio.metadata.jpeg.JPEG;
import com.twelvemonkeys.imageio.metadata.jpeg.JPEGSegmentUtil;
import com.twelvemonkeys.imageio.plugins.webp.WebPImageReaderSpi;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.spi.IIORegistry;
import javax.imageio.stream.ImageInputStream;
import javax.imageio.stream.MemoryCacheImageInputStream;
import net.coobird.thumbnailator.util.BufferedImages;
import net.coobird.thumbnailator.util.exif.ExifFilterUtils;
import net.coobird.thumbnailator.util.exif.ExifUtils;
import net.coobird.thumbnailator.util.exif.Orientation;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.MediaType;

/// Decodes an untrusted JPEG, PNG or WebP file into an upright sRGB picture, in bounded memory.
final class PhotoDecoder {

    static final String WEBP = "image/webp";

    /// A decoded pixel takes up to 8 bytes, so a picture of this size needs 32 MB of memory. Larger
    /// ones are subsampled.
    private static final int DECODED_PIXELS_MAX = 4_000_000;

    /// Enough for a camera's 6,000 by 4,000. The decoder of a progressive JPEG needs 3 to 6 bytes
    /// of native memory for each pixel, even when it subsamples.
    private static final int PIXELS_MAX = 25_000_000;

    /// Decoders allocate whole rows, and browsers cannot draw much longer sides.
    private static final int SIDE_MAX = 16_384;

    /// The WebP decoder keeps a lossless picture or an alpha channel in the heap in full, at 4
    /// bytes a pixel, even when it subsamples.
    private static final int WEBP_PIXELS_MAX = 9_000_000;

    private static final Set<String> TYPES =
            Set.of(MediaType.IMAGE_JPEG_VALUE, MediaType.IMAGE_PNG_VALUE, WEBP);

    private static final Logger log = LoggerFactory.getLogger(PhotoDecoder.class);

    static {
        // ImageIO discovers plugins once, through the class loader of whichever thread uses it
        // first, and that one may not see the jars inside a Spring Boot jar.
        IIORegistry.getDefaultInstance().registerServiceProvider(new WebPImageReaderSpi());
    }

    private PhotoDecoder() {}

    /// @throws ProblemException `UNREADABLE_PHOTO`
    static Decoded decode(byte[] file) {
        try (var input = streamOf(file)) {
            var reader = readerOf(input);
            try {
                reader.setInput(input, true, true);
                var type = typeOf(reader);
                int step = subsamplingOf(reader, type);
                var settings = reader.getDefaultReadParam();
                settings.setSourceSubsampling(step, step, 0, 0);
                var picture = SrgbConverter.convert(reader.read(0, settings));
                return new Decoded(
                        type,
                        type.equals(MediaType.IMAGE_JPEG_VALUE) ? upright(picture, file) : picture,
                        step > 1);
            } finally {
                reader.dispose();
            }
        } catch (ProblemException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            // The decoders report damaged data and colour profiles with unchecked exceptions, too.
            throw damaged(e);
        }
    }

    private static ImageReader readerOf(ImageInputStream input) {
        var readers = ImageIO.getImageReaders(input);
        while (readers.hasNext()) {
            var reader = readers.next();
            if (TYPES.contains(typeOf(reader))) {
                return reader;
            }
        }
        throw unreadable("Send a WebP, JPEG or PNG file");
    }

    private static String typeOf(ImageReader reader) {
        return reader.getOriginatingProvider().getMIMETypes()[0];
    }

    /// The size is read from the header, before any memory is allocated for the pixels, to stop
    /// decompression bombs.
    private static int subsamplingOf(ImageReader reader, String type) throws IOException {
        int width = reader.getWidth(0);
        int height = reader.getHeight(0);
        double pixels = (double) width * height;
        int pixelsMax = type.equals(WEBP) ? WEBP_PIXELS_MAX : PIXELS_MAX;
        if (pixels > pixelsMax || Math.max(width, height) > SIDE_MAX) {
            throw new PhotoTooLargeException(
                    "A photo of the type %s may have at most %s pixels, and %s on each side"
                            .formatted(type, pixelsMax, SIDE_MAX));
        }
        return (int) Math.ceil(Math.sqrt(pixels / DECODED_PIXELS_MAX));
    }

    private static BufferedImage upright(BufferedImage picture, byte[] jpeg) {
        return orientationOf(jpeg)
                .filter(orientation -> orientation != Orientation.TOP_LEFT)
                .map(ExifFilterUtils::getFilterForOrientation)
                .map(rotation ->
                        BufferedImages.copy(rotation.apply(picture), BufferedImage.TYPE_INT_RGB))
                .orElse(picture);
    }

    /// Like a browser, this ignores damaged Exif data, because the picture itself is still good.
    private static Optional<Orientation> orientationOf(byte[] jpeg) {
        try (var input = streamOf(jpeg)) {
            var segments = JPEGSegmentUtil.readSegments(input, JPEG.APP1, "Exif");
            if (segments.isEmpty()) {
                return Optional.empty();
            }
            var exif = segments.getFirst().segmentData().readAllBytes();
            return Optional.ofNullable(ExifUtils.getOrientationFromExif(exif));
        } catch (IOException | RuntimeException e) {
            log.debug("Exif data of a photo ignored", e);
            return Optional.empty();
        }
    }

    private static ImageInputStream streamOf(byte[] file) {
        return new MemoryCacheImageInputStream(new ByteArrayInputStream(file));
    }

    static ProblemException damaged(Exception cause) {
        log.debug("photo not converted", cause);
        return unreadable(
                "The file is damaged, or has colours for printing (CMYK) without a colour profile");
    }

    private static ProblemException unreadable(String detail) {
        return new ProblemException(CommonProblem.UNREADABLE_PHOTO, detail);
    }

    /// @param type the media type of the file
    record Decoded(String type, BufferedImage picture, boolean isSubsampled) {}
}
