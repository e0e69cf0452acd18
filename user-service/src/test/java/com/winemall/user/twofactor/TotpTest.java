package com.winemall.user.twofactor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.zxing.ChecksumException;
import com.google.zxing.FormatException;
import com.google.zxing.qrcode.decoder.Decoder;
import com.winemall.starter.web.pictures.QrCode;
import java.time.Instant;
import java.util.Base64;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TotpTest {

    private static final byte[] SECRET = "12345678901234567890".getBytes(UTF_8);
    private static final int MARGIN = 4;

    /// From appendix B of RFC 6238.
    @ParameterizedTest
    @CsvSource({"59, 287082", "1111111109, 081804", "1234567890, 005924", "20000000000, 353130"})
    void codes_are_those_of_the_standard(long seconds, String code) {
        assertThat(Totp.code(SECRET, seconds / 30)).isEqualTo(code);
    }

    @Test
    void a_phone_may_be_thirty_seconds_off() {
        assertThat(Totp.stepOf("287082", SECRET, Instant.ofEpochSecond(59))).hasValue(1);
        assertThat(Totp.stepOf("287082", SECRET, Instant.ofEpochSecond(89))).hasValue(1);
        assertThat(Totp.stepOf("287082", SECRET, Instant.ofEpochSecond(0))).hasValue(1);
        assertThat(Totp.stepOf("287082", SECRET, Instant.ofEpochSecond(90))).isEmpty();
        assertThat(Totp.stepOf("", SECRET, Instant.ofEpochSecond(59))).isEmpty();
    }

    @Test
    void apps_read_the_secret_from_text_and_picture() throws Exception {
        var uri = Totp.uri("Cave: Léon", "anna+1@example.test", SECRET);

        assertThat(uri)
                .isEqualTo(
                        "otpauth://totp/Cave%20L%C3%A9on:anna%2B1%40example.test"
                                + "?secret=GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ&issuer=Cave%20L%C3%A9on");
        assertThat(Totp.base32(new byte[20])).isEqualTo("A".repeat(32));
        assertThat(read(QrCode.of(uri).dataUri())).isEqualTo(uri);
    }

    private static String read(String image) throws FormatException, ChecksumException {
        var data = image.substring("data:image/svg+xml;base64,".length());
        var svg = new String(Base64.getDecoder().decode(data), UTF_8);
        var box = Pattern.compile("viewBox=\"0 0 (\\d+)").matcher(svg);
        assertThat(box.find()).isTrue();
        int size = Integer.parseInt(box.group(1)) - 2 * MARGIN;
        var dots = new boolean[size][size];
        Pattern.compile("M(\\d+) (\\d+)h1v1h-1z")
                .matcher(svg)
                .results()
                .forEach(dot ->
                        dots[Integer.parseInt(dot.group(2)) - MARGIN][
                                        Integer.parseInt(dot.group(1)) - MARGIN] =
                                true);
        return new Decoder().decode(dots).getText();
    }
}
