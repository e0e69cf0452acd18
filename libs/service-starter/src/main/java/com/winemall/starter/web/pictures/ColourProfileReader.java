package com.winemall.starter.web.pictures;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.twelvemonkeys.imageio.metadata.jpeg.JPEG;
import com.twelvemonkeys.imageio.metadata.jpeg.JPEGSegmentUtil;
import java.awt.color.ColorSpace;
import java.awt.color.ICC_ColorSpace;
import java.awt.color.ICC_Profile;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.MediaType;

/// Reads the colour profiles that the decoders ignore: those of a PNG and of a grey JPEG.
final class ColourProfileReader {

    private static final int PROFILE_BYTES_MAX = 4 * 1024 * 1024;
    private static final int PNG_SIGNATURE_BYTES = 8;
    private static final int PNG_COLOUR_TYPE_OFFSET = 25;
    private static final Set<String> COLOUR_CHUNKS = Set.of("iCCP", "sRGB", "gAMA", "cHRM");

    /// A PNG stores its gamma and chromaticities as multiples of 1/100,000.
    private static final double PNG_UNIT = 100_000;

    private static final int SRGB_GAMMA = 45_455;

    /// The x and y of white, red, green and blue, in the order of a `cHRM` chunk.
    private static final int[] SRGB_CHROMATICITIES = {
        31_270, 32_900, 64_000, 33_000, 30_000, 60_000, 15_000, 6_000
    };

    private static final Logger log = LoggerFactory.getLogger(ColourProfileReader.class);

    private ColourProfileReader() {}

    /// Like a browser, this ignores a profile that is damaged or does not fit the picture.
    static @Nullable ICC_Profile read(String type, byte[] file, BufferedImage picture) {
        try {
            if (type.equals(MediaType.IMAGE_PNG_VALUE)) {
                return ofPng(file);
            }
            boolean isGrey = picture.getColorModel().getNumColorComponents() == 1;
            return type.equals(MediaType.IMAGE_JPEG_VALUE) && isGrey ? ofGreyJpeg(file) : null;
        } catch (IOException | RuntimeException e) {
            log.debug("colour profile of a photo ignored", e);
            return null;
        }
    }

    private static @Nullable ICC_Profile ofGreyJpeg(byte[] jpeg) throws IOException {
        var profile = new ByteArrayOutputStream();
        try (var input = PhotoDecoder.streamOf(jpeg)) {
            for (var segment : JPEGSegmentUtil.readSegments(input, JPEG.APP2, "ICC_PROFILE")) {
                var part = segment.data();
                part.skipNBytes(2); // the segment's number and the number of segments
                part.transferTo(profile);
            }
        }
        return profile.size() == 0 ? null : usable(profile.toByteArray(), ColorSpace.TYPE_GRAY);
    }

    private static @Nullable ICC_Profile ofPng(byte[] png) throws IOException {
        var chunks = colourChunks(png);
        var embedded = chunks.get("iCCP");
        if (embedded == null) {
            return chunks.containsKey("sRGB") ? null : ofGamma(chunks);
        }
        // The profile follows its name, a zero and the compression method.
        int start = new String(embedded, ISO_8859_1).indexOf(0) + 2;
        boolean isGrey = (png[PNG_COLOUR_TYPE_OFFSET] & 2) == 0;
        try (var profile =
                new InflaterInputStream(
                        new ByteArrayInputStream(embedded, start, embedded.length - start))) {
            return usable(
                    profile.readNBytes(PROFILE_BYTES_MAX),
                    isGrey ? ColorSpace.TYPE_GRAY : ColorSpace.TYPE_RGB);
        }
    }

    /// ImageIO's metadata is not used, because it would also inflate all texts, without a limit.
    private static Map<String, byte[]> colourChunks(byte[] png) {
        Map<String, byte[]> chunks = new HashMap<>();
        var buffer = ByteBuffer.wrap(png).position(PNG_SIGNATURE_BYTES);
        while (true) {
            int length = buffer.getInt();
            var name = new String(png, buffer.position(), 4, ISO_8859_1);
            int start = buffer.position() + 4;
            if (name.equals("IDAT") || length < 0 || length > png.length - start) {
                return chunks;
            }
            if (COLOUR_CHUNKS.contains(name)) {
                chunks.put(name, Arrays.copyOfRange(png, start, start + length));
            }
            buffer.position(start + length + 4);
        }
    }

    private static @Nullable ICC_Profile usable(byte[] content, int spaceType) {
        var profile = ICC_Profile.getInstance(content);
        if (profile.getColorSpaceType() != spaceType) {
            return null;
        }
        // Some damage shows only in the first conversion.
        var _ = new ICC_ColorSpace(profile).toRGB(new float[profile.getNumComponents()]);
        return profile;
    }

    /// Builds the profile that the chunks `gAMA` and `cHRM` describe. Many encoders write sRGB's
    /// own values there, which need no conversion.
    private static @Nullable ICC_Profile ofGamma(Map<String, byte[]> chunks) {
        var gammaChunk = chunks.get("gAMA");
        if (gammaChunk == null) {
            return null;
        }
        int gamma = ByteBuffer.wrap(gammaChunk).getInt();
        var xy = SRGB_CHROMATICITIES.clone();
        var chromaticities = chunks.get("cHRM");
        if (chromaticities != null) {
            ByteBuffer.wrap(chromaticities).asIntBuffer().get(xy);
        }
        boolean isSrgb = Math.abs(gamma - SRGB_GAMMA) < 500;
        for (int i = 0; i < xy.length; i++) {
            isSrgb &= Math.abs(xy[i] - SRGB_CHROMATICITIES[i]) < 100;
        }
        if (isSrgb || gamma <= 0) {
            return null;
        }
        var profile =
                MatrixProfile.of(
                        PNG_UNIT / gamma,
                        Arrays.stream(xy).mapToDouble(it -> it / PNG_UNIT).toArray());
        return usable(profile.getData(), ColorSpace.TYPE_RGB);
    }
}
