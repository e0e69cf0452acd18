package com.winemall.simulators.ses;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.util.Base64;
import org.junit.jupiter.api.Test;

class MimeEmailTest {

    @Test
    void a_plain_email_is_its_own_text() {
        var email =
                read(
                        """
                        From: "Kim, the merchant" <shop@example.com>
                        To: "Lee, Min" <lee@example.com>, park@example.com
                        Cc: choi@example.com
                        Subject: A long
                         subject
                        X-Cause: order 7

                        Hello,

                        two paragraphs
                        """);

        assertThat(email.from()).containsExactly("shop@example.com");
        assertThat(email.recipients())
                .containsExactly("lee@example.com", "park@example.com", "choi@example.com");
        assertThat(email.subject()).isEqualTo("A long subject");
        assertThat(email.text()).isEqualTo("Hello,\n\ntwo paragraphs\n");
        assertThat(email.html()).isEmpty();
        assertThat(email.headers()).containsOnlyKeys("X-Cause").containsValue("order 7");
    }

    @Test
    void nested_parts_are_looked_through_and_attachments_are_not() {
        var pdf = Base64.getMimeEncoder().encodeToString("no text".getBytes(UTF_8));
        var email =
                read(
                        """
                        Subject: nested
                        Content-Type: multipart/mixed; boundary=outer

                        This is for readers that know no MIME.
                        --outer
                        Content-Type: multipart/alternative;
                         boundary="in=ner+1"

                        --in=ner+1
                        Content-Type: text/plain; charset=utf-8
                        Content-Transfer-Encoding: base64

                        7JWI64WV
                        --in=ner+1
                        Content-Type: text/html; charset="utf-8"
                        Content-Transfer-Encoding: Quoted-Printable

                        <p style=3D"color:red">caf=C3=A9 =
                        au lait</p>
                        --in=ner+1--
                        --outer
                        Content-Type: text/plain
                        Content-Disposition: attachment; filename="a.txt"
                        Content-Transfer-Encoding: base64

                        %s
                        --outer--
                        trailing words
                        """
                                .formatted(pdf)
                                .replace("\n", "\r\n"));

        assertThat(email.text()).isEqualTo("안녕");
        assertThat(email.html()).isEqualTo("<p style=\"color:red\">café au lait</p>");
        assertThat(email.attachments())
                .singleElement()
                .satisfies(file -> {
                    assertThat(file.fileName()).isEqualTo("a.txt");
                    assertThat(file.content()).asString(UTF_8).isEqualTo("no text");
                });
    }

    @Test
    void other_charsets_are_understood() {
        var head =
                """
                Subject: =?EUC-KR?B?%s?= =?ISO-8859-1?Q?_Ros=E9_=5Fsec=5F?=
                Content-Type: text/plain; charset=EUC-KR

                """
                        .formatted(
                                Base64.getEncoder()
                                        .encodeToString("포도주".getBytes(Charset.forName("EUC-KR"))));
        var body = "안녕하세요".getBytes(Charset.forName("EUC-KR"));

        var email = MimeEmail.parse((head + new String(body, ISO_8859_1)).getBytes(ISO_8859_1));

        assertThat(email.subject()).isEqualTo("포도주 Rosé _sec_");
        assertThat(email.text()).isEqualTo("안녕하세요");
    }

    @Test
    void a_missing_part_is_empty() {
        assertThat(read("").text()).isEmpty();
        assertThat(read("X-Cause: order 7\n\n-").subject()).isEmpty();
        assertThat(read("\nonly a body").text()).isEqualTo("only a body");
    }

    @Test
    void parts_without_end_end() {
        var deep = new StringBuilder("Content-Type: multipart/mixed; boundary=b0\n\n");
        for (int i = 0; i < 500; i++) {
            deep.append(
                    "--b%d\nContent-Type: multipart/mixed; boundary=b%d\n\n".formatted(i, i + 1));
        }

        assertThat(read(deep.toString()).text()).isEmpty();
    }

    private static MimeEmail read(String email) {
        return MimeEmail.parse(email.getBytes(UTF_8));
    }
}
