package com.winemall.starter.web.pictures;

import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import java.awt.image.RenderedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.ImageWriteParam;
import javax.imageio.stream.MemoryCacheImageInputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;
import org.springframework.http.MediaType;

/// A picture that the merchant has uploaded, as customers get it.
///
/// @param type `image/jpeg` or `image/png`
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Photo(String type, byte[] content) {

    /// A decoded pixel takes up to 8 bytes, so a photo of this size needs 32 MB of memory. The
    /// pages show photos at most 704 pixels high, or twice that on a high-density screen.
    private static final int PIXELS_MAX = 4_000_000;

    private static final float JPEG_QUALITY = 0.9F;

    /// Re-encodes the photo to strip its metadata, which may include the camera's location.
    ///
    /// @throws ProblemException `UNREADABLE_PHOTO`
    public static Photo of(byte[] file) {
        try (var input = new MemoryCacheImageInputStream(new ByteArrayInputStream(file))) {
            var readers = ImageIO.getImageReaders(input);
            if (!readers.hasNext()) {
                throw unreadable("Send a JPEG or PNG file");
            }
            var reader = readers.next();
            try {
                reader.setInput(input, true, true);
                return read(reader);
            } finally {
                reader.dispose();
            }
        } catch (IOException e) {
            throw unreadable("The file is damaged, or has colours for printing (CMYK)");
        }
    }

    private static Photo read(ImageReader reader) throws IOException {
        var type = reader.getOriginatingProvider().getMIMETypes()[0];
        if (!type.equals(MediaType.IMAGE_JPEG_VALUE) && !type.equals(MediaType.IMAGE_PNG_VALUE)) {
            throw unreadable("Send a JPEG or PNG file");
        }
        // The size is read from the header, before any memory is allocated for the pixels.
        if ((long) reader.getWidth(0) * reader.getHeight(0) > PIXELS_MAX) {
            throw unreadable("A photo may have at most " + PIXELS_MAX + " pixels");
        }
        return new Photo(type, encoded(reader.read(0), type));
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
}
