package com.winemall.order.banktransfers.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.winemall.starter.web.ProblemException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// A format that banks offer and the shop does not read. Most of them would pass for a spreadsheet
/// with one column.
///
/// @param name what banks call the format, unless `start` captures a more exact name
/// @param start finds the format's signature in the start of a file
public record UnsupportedFormat(String name, Pattern start) {

    private static final int START_BYTES = 4_000;

    private static final List<UnsupportedFormat> ALL =
            List.of(
                    of("PDF", "\\A%PDF"),
                    of("MT942", "(?ms)^:25:.*^:34F:"),
                    of("MT940", "(?ms)^:25:.*^:60[FM]:"),
                    of("OFX", "(?i)\\A\\s*OFXHEADER:|<OFX>"),
                    of("QIF", "(?i)\\A\\s*!(?:Type:|Account|Option:)"),
                    of("BAI2", "\\A01,[^\\n]*/\\s*\\n02,"),
                    of("CODA", "\\A00000\\d{9}05[^\\r\\n]{112}\\r?\\n1"),
                    of("CFONB 120", "\\A01\\d{5}.{4}\\d{5}[A-Z]{3}\\d"),
                    of("Norma 43", "\\A11\\d{30}[12]\\d{17}"),
                    of("OpenDocument", "(?s)\\APK.{28}mimetypeapplication/vnd\\.oasis"),
                    of(
                            "ISO 20022",
                            "\\A\\s*<(?s:(?!.*camt\\.05[234]).*?)[:/]((?:camt|pain|pacs)\\.\\d{3})\\."));

    private static UnsupportedFormat of(String name, String start) {
        return new UnsupportedFormat(name, Pattern.compile(start));
    }

    /// @throws ProblemException `INVALID_REQUEST` with `NOT_A_STATEMENT` and the member
    ///   `fileFormat` if the file has one of these formats
    public static void rejectIfMatches(byte[] file) {
        var start =
                new String(file, 0, Math.min(file.length, START_BYTES), ISO_8859_1)
                        .replaceFirst("\\A\\xEF\\xBB\\xBF", "");
        for (var format : ALL) {
            var signature = format.start.matcher(start);
            if (signature.find()) {
                var name = signature.groupCount() == 0 ? format.name : signature.group(1);
                throw StatementError.NOT_A_STATEMENT.problem(
                        "has the format %s, which is not supported: download the statement as camt.053, CSV or Excel"
                                .formatted(name),
                        Map.of("fileFormat", name));
            }
        }
    }
}
