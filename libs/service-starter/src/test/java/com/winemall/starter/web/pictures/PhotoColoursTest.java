package com.winemall.starter.web.pictures;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.within;

import com.winemall.starter.web.ProblemException;
import java.awt.color.ColorSpace;
import java.awt.color.ICC_Profile;
import java.awt.image.BufferedImage;
import java.awt.image.DataBuffer;
import java.awt.image.Raster;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.stream.IntStream;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageTypeSpecifier;
import javax.imageio.stream.MemoryCacheImageOutputStream;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.ClassPathResource;

class PhotoColoursTest {

    private static final int SIDE = 400;

    @Test
    void grey_keeps_its_brightness_and_its_alpha() throws IOException {
        var withAlpha = ImageTypeSpecifier.createGrayscale(8, DataBuffer.TYPE_BYTE, false, false);
        var deep = ImageTypeSpecifier.createGrayscale(16, DataBuffer.TYPE_USHORT, false, false);

        assertColour(file("png", withAlpha, 90, 255), 90, 90, 90);
        assertColour(file("png", withAlpha, 90, 200), 90, 90, 90, 200);
        assertColour(file("png", deep, 90 * 257, 200 * 257), 90, 90, 90, 200);
        assertColour(grey("png"), 90, 90, 90);
        assertColour(grey("jpg"), 90, 90, 90);
    }

    @Test
    void a_jpeg_in_srgb_keeps_its_samples() throws IOException {
        var profile = ICC_Profile.getInstance(ColorSpace.CS_sRGB).getData();

        assertColour(red("jpg"), 171, 35, 61);
        assertColour(jpegWith(red("jpg"), profile), 171, 35, 61);
    }

    @Test
    void a_jpeg_in_adobe_rgb_keeps_its_colour() throws IOException {
        var profile =
                rgbProfile(
                        ColorSpace.CS_LINEAR_RGB,
                        .6097,
                        .3111,
                        .0195,
                        .2053,
                        .6257,
                        .0609,
                        .1492,
                        .0632,
                        .7446);
        var gamma =
                ByteBuffer.allocate(14)
                        .put("curv".getBytes(ISO_8859_1))
                        .putInt(0)
                        .putInt(1)
                        .putShort((short) 563);
        IntStream.of(
                        ICC_Profile.icSigRedTRCTag,
                        ICC_Profile.icSigGreenTRCTag,
                        ICC_Profile.icSigBlueTRCTag)
                .forEach(tag -> profile.setData(tag, gamma.array()));

        assertColour(jpegWith(red("jpg"), profile.getData()), 200, 30, 59);
    }

    @Test
    void a_jpeg_in_display_p3_keeps_its_colour() throws IOException {
        var profile =
                rgbProfile(
                        ColorSpace.CS_sRGB,
                        .5151,
                        .2412,
                        -.0011,
                        .2920,
                        .6922,
                        .0419,
                        .1571,
                        .0666,
                        .7841);

        assertColour(jpegWith(red("jpg"), profile.getData()), 187, 0, 58);
    }

    @Test
    void a_cmyk_jpeg_is_converted_by_its_profile() throws IOException {
        assertColour(jpegWith(cmykRed(), cmykProfile()), 200, 30, 59);
    }

    @Test
    void a_cmyk_jpeg_without_a_profile_is_rejected() throws IOException {
        var jpeg = cmykRed();

        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> Photo.of(jpeg))
                .withMessageContaining("(CMYK) without a colour profile")
                .matches(it -> it.problem().code().equals("UNREADABLE_PHOTO"));
    }

    /// The left half of the file has a red of 128, which is 188 in sRGB if it is linear light.
    @Test
    void the_profile_of_a_webp_is_applied_once() throws IOException {
        var plain = new ClassPathResource("pictures/lossless.webp").getContentAsByteArray();
        var picture = PhotoDecoder.decode(plain).picture();
        var profile = ICC_Profile.getInstance(ColorSpace.CS_LINEAR_RGB).getData();
        int padded = profile.length + profile.length % 2;
        var webp = ByteBuffer.allocate(plain.length + 26 + padded).order(ByteOrder.LITTLE_ENDIAN);
        webp.put(plain, 0, 4).putInt(webp.capacity() - 8).put("WEBPVP8X".getBytes(ISO_8859_1));
        webp.putInt(10).putInt(0x20).putShort((short) (picture.getWidth() - 1)).put((byte) 0);
        webp.putShort((short) (picture.getHeight() - 1)).put((byte) 0);
        webp.put("ICCP".getBytes(ISO_8859_1)).putInt(padded).put(profile);
        webp.position(38 + padded).put(plain, 12, plain.length - 12);

        var published = pictureOf(Photo.of(webp.array()));

        assertThat(published.getRaster().getSample(4, 4, 0)).isCloseTo(188, within(3));
    }

    /// Checks the raw samples of each published copy, which a browser takes for sRGB.
    private static void assertColour(byte[] file, int... expected) throws IOException {
        var photo = Photo.of(file);
        for (var copy : List.of(photo, photo.resized(16).orElseThrow(), Photo.scaledDown(file))) {
            var samples = pictureOf(copy).getRaster().getPixel(4, 4, new int[4]);
            for (int band = 0; band < expected.length; band++) {
                assertThat(samples[band]).isCloseTo(expected[band], within(3));
            }
            assertThat(new String(copy.content(), ISO_8859_1)).doesNotContain("iCCP", "ICC_PROF");
        }
    }

    private static BufferedImage pictureOf(Photo photo) throws IOException {
        return ImageIO.read(new ByteArrayInputStream(photo.content()));
    }

    private static byte[] red(String format) throws IOException {
        return file(format, type(BufferedImage.TYPE_INT_RGB), 171, 35, 61);
    }

    private static byte[] grey(String format) throws IOException {
        return file(format, type(BufferedImage.TYPE_BYTE_GRAY), 90);
    }

    /// Returns magenta and yellow at full strength. A CMYK JPEG stores its inks inverted.
    private static byte[] cmykRed() throws IOException {
        var raster = Raster.createInterleavedRaster(DataBuffer.TYPE_BYTE, SIDE, SIDE, 4, null);
        for (int pixel = 0; pixel < SIDE * SIDE; pixel++) {
            raster.setPixel(pixel % SIDE, pixel / SIDE, new int[] {255, 0, 0, 255});
        }
        var file = new ByteArrayOutputStream();
        var writer = ImageIO.getImageWritersByFormatName("jpg").next();
        try (var output = new MemoryCacheImageOutputStream(file)) {
            writer.setOutput(output);
            writer.write(new IIOImage(raster, null, null));
        } finally {
            writer.dispose();
        }
        return file.toByteArray();
    }

    /// @param curves the built-in profile whose tone curves are kept
    /// @param xyz the X, Y and Z of red, green and blue
    private static ICC_Profile rgbProfile(int curves, double... xyz) {
        var profile = ICC_Profile.getInstance(ICC_Profile.getInstance(curves).getData());
        int[] tags = {
            ICC_Profile.icSigRedColorantTag,
            ICC_Profile.icSigGreenColorantTag,
            ICC_Profile.icSigBlueColorantTag
        };
        for (int colour = 0; colour < 3; colour++) {
            var colorant = ByteBuffer.allocate(20).put("XYZ ".getBytes(ISO_8859_1)).putInt(0);
            for (int axis = 0; axis < 3; axis++) {
                colorant.putInt((int) Math.round(xyz[3 * colour + axis] * 0x10000));
            }
            profile.setData(tags[colour], colorant.array());
        }
        return profile;
    }

    /// The JDK has no CMYK profile. In this one, magenta with yellow is sRGB's (200, 30, 59), and
    /// all other combinations of full inks are white.
    private static byte[] cmykProfile() {
        int[] white = {255, 128, 128};
        int[] red = {113, 192, 158};
        var labValues =
                IntStream.range(0, 16).flatMap(it -> IntStream.of(it == 0b0110 ? red : white));
        var toLab = lookupTable(4, 3, labValues.toArray());
        // The JPEG decoder ignores a profile that cannot convert in both directions.
        var fromLab = lookupTable(3, 4, new int[8 * 4]);
        int start = 156;
        var profile = ByteBuffer.allocate(start + toLab.length + fromLab.length);
        profile.putInt(profile.capacity()).putInt(0).putInt(0x02100000);
        profile.put("prtrCMYKLab ".getBytes(ISO_8859_1)).put(36, "acsp".getBytes(ISO_8859_1));
        profile.position(128).putInt(2);
        profile.put("A2B0".getBytes(ISO_8859_1)).put(ints(start, toLab.length));
        profile.put("B2A0".getBytes(ISO_8859_1)).put(ints(start + toLab.length, fromLab.length));
        return profile.put(toLab).put(fromLab).array();
    }

    /// Returns an ICC `lut8Type` with an identity matrix, linear curves and two grid points a side.
    private static byte[] lookupTable(int inputs, int outputs, int[] grid) {
        var table = new ByteArrayOutputStream();
        table.writeBytes("mft1\0\0\0\0".getBytes(ISO_8859_1));
        IntStream.of(inputs, outputs, 2, 0).forEach(table::write);
        table.writeBytes(ints(0x10000, 0, 0, 0, 0x10000, 0, 0, 0, 0x10000));
        IntStream.range(0, inputs * 256).forEach(table::write);
        IntStream.of(grid).forEach(table::write);
        IntStream.range(0, outputs * 256).forEach(table::write);
        return table.toByteArray();
    }

    private static ImageTypeSpecifier type(int type) {
        return ImageTypeSpecifier.createFromBufferedImageType(type);
    }

    private static byte[] file(String format, ImageTypeSpecifier type, int... samples)
            throws IOException {
        var picture = type.createBufferedImage(SIDE, SIDE);
        for (int pixel = 0; pixel < SIDE * SIDE; pixel++) {
            picture.getRaster().setPixel(pixel % SIDE, pixel / SIDE, samples);
        }
        var file = new ByteArrayOutputStream();
        ImageIO.write(picture, format, file);
        return file.toByteArray();
    }

    private static byte[] jpegWith(byte[] jpeg, byte[] profile) {
        boolean hasJfifSegment = jpeg[3] == (byte) 0xE0;
        int headerEnd = hasJfifSegment ? 20 : 2;
        return ByteBuffer.allocate(jpeg.length + 18 + profile.length)
                .put(jpeg, 0, headerEnd)
                .putShort((short) 0xFFE2)
                .putShort((short) (16 + profile.length))
                .put("ICC_PROFILE\0\1\1".getBytes(ISO_8859_1))
                .put(profile)
                .put(jpeg, headerEnd, jpeg.length - headerEnd)
                .array();
    }

    private static byte[] ints(int... values) {
        var bytes = ByteBuffer.allocate(4 * values.length);
        bytes.asIntBuffer().put(values);
        return bytes.array();
    }
}
