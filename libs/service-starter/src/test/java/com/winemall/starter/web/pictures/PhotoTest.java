package com.winemall.starter.web.pictures;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.winemall.starter.web.ProblemException;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PhotoTest {

    @ParameterizedTest
    @CsvSource({"jpg, image/jpeg", "png, image/png"})
    void a_photo_keeps_its_format_and_size(String format, String type) throws IOException {
        var photo = Photo.of(file(format, 30, 90));

        var published = ImageIO.read(new ByteArrayInputStream(photo.content()));
        assertThat(photo.type()).isEqualTo(type);
        assertThat(published.getWidth()).isEqualTo(30);
        assertThat(published.getHeight()).isEqualTo(90);
    }

    @Test
    void where_it_was_taken_is_not_published() throws IOException {
        var file = file("jpg", 30, 90);
        var place = "Exif\0\0 37.5759 N 126.9769 E".getBytes(ISO_8859_1);
        var taken = ByteBuffer.allocate(file.length + 4 + place.length);
        taken.put(file, 0, 2).putShort((short) 0xFFE1).putShort((short) (2 + place.length));
        taken.put(place).put(file, 2, file.length - 2);

        var photo = Photo.of(taken.array());

        assertThat(new String(photo.content(), ISO_8859_1)).doesNotContain("Exif", "37.5759");
    }

    @Test
    void what_cannot_be_read_is_refused() throws IOException {
        assertRefused(new byte[0], "JPEG or PNG");
        assertRefused(file("gif", 30, 90), "JPEG or PNG");
        assertRefused(Arrays.copyOf(file("png", 30, 90), 60), "damaged");
    }

    @Test
    void a_small_file_with_many_pixels_is_refused_before_they_are_decoded() throws IOException {
        var file = file("png", 4_001, 1_000);

        assertThat(file).hasSizeLessThan(10_000);
        assertRefused(file, "at most 4000000 pixels");
    }

    @Test
    void an_original_is_scaled_down_as_the_console_does_it() throws IOException {
        var photo = Photo.scaledDown(file("png", 1_002, 4_000));

        var published = ImageIO.read(new ByteArrayInputStream(photo.content()));
        assertThat(photo.type()).isEqualTo("image/jpeg");
        assertThat(published.getWidth()).isEqualTo(353);
        assertThat(published.getHeight()).isEqualTo(1_408);
    }

    @Test
    void a_transparent_background_stays_transparent() throws IOException {
        var file = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(30, 90, BufferedImage.TYPE_INT_ARGB), "png", file);

        var photo = Photo.scaledDown(file.toByteArray());

        assertThat(ImageIO.read(new ByteArrayInputStream(photo.content())).getRGB(0, 0)).isZero();
    }

    @Test
    void an_original_has_a_limit_of_pixels_too() throws IOException {
        var file = file("png", 4_200, 4_200);

        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> Photo.scaledDown(file))
                .withMessageContaining("at most 17000000 pixels");
    }

    private static void assertRefused(byte[] file, String reason) {
        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> Photo.of(file))
                .withMessageContaining(reason)
                .matches(refused -> refused.problem().code().equals("UNREADABLE_PHOTO"));
    }

    private static byte[] file(String format, int width, int height) throws IOException {
        var file = new ByteArrayOutputStream();
        var picture = new BufferedImage(width, height, BufferedImage.TYPE_BYTE_GRAY);
        ImageIO.write(picture, format, file);
        return file.toByteArray();
    }
}
