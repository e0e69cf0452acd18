package com.winemall.spreadsheets;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Detects the character encoding of a text file. Applications save CSV in the system locale's
/// encoding without declaring it.
final class EncodingDetector {

    /// Excel on Korean Windows saves CSV files in this encoding.
    private static final Charset CP949 = Charset.forName("x-windows-949");

    /// The Korean syllables in common use. CP949 adds the rare ones.
    private static final Charset EUC_KR = Charset.forName("EUC-KR");

    private static final Charset WESTERN = Charset.forName("windows-1252");

    private static final Charset LATIN_9 = Charset.forName("ISO-8859-15");

    /// Windows-1252 reads these as `¤`, or as a fraction at the start or in the middle of a word.
    private static final Pattern LATIN_9_TEXT = Pattern.compile("€|[Œœ](?i:u|il|no)");

    /// This many bytes, from the first one that is not ASCII, decide the encoding.
    private static final int SAMPLE_BYTES = 256 * 1024;

    private EncodingDetector() {}

    /// The majority of the characters decides, so that one damaged byte spoils one cell and not the
    /// reading of all others.
    static Charset of(byte[] file) {
        if (startsWith(file, 0xff, 0xfe) || startsWith(file, 0xfe, 0xff)) {
            return StandardCharsets.UTF_16;
        }
        if (startsWith(file, 0xef, 0xbb)) {
            return StandardCharsets.UTF_8;
        }
        // UTF-16 without a byte order mark is known by the zero bytes of its ASCII characters.
        long evenZeros = zeros(file, 0);
        long oddZeros = zeros(file, 1);
        if (Math.max(evenZeros, oddZeros) * 20 > Math.min(file.length, SAMPLE_BYTES)) {
            return evenZeros > oddZeros ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
        }
        var sample = sample(file);
        if (isUtf8(sample)) {
            return StandardCharsets.UTF_8;
        }
        if (isKorean(new String(sample, CP949))) {
            return CP949;
        }
        return isLatin9(new String(sample, LATIN_9)) ? LATIN_9 : WESTERN;
    }

    /// Windows-1252 has letters and punctuation where ISO 8859-15 has control characters, so one of
    /// these rules it out.
    private static boolean isLatin9(String text) {
        return text.chars().noneMatch(it -> it >= 0x80 && it <= 0x9f)
                && LATIN_9_TEXT.matcher(text).find();
    }

    private static boolean startsWith(byte[] file, int first, int second) {
        return file.length > 1 && file[0] == (byte) first && file[1] == (byte) second;
    }

    private static long zeros(byte[] file, int from) {
        int end = Math.min(file.length, SAMPLE_BYTES);
        return IntStream.iterate(from, i -> i < end, i -> i + 2).filter(i -> file[i] == 0).count();
    }

    private static byte[] sample(byte[] file) {
        int first = IntStream.range(0, file.length).filter(i -> file[i] < 0).findFirst().orElse(0);
        int start = Math.max(0, first - 1);
        return Arrays.copyOfRange(file, start, Math.min(file.length, start + SAMPLE_BYTES));
    }

    private static boolean isUtf8(byte[] sample) {
        var text = new String(sample, StandardCharsets.UTF_8);
        long malformed = text.chars().filter(it -> it == MappedFile.LOST_LETTER).count();
        long wellFormed = text.chars().filter(it -> it > 0x7f).count() - malformed;
        // A replacement character that is written in the file is valid UTF-8, and survives.
        return wellFormed > malformed
                || Arrays.equals(text.getBytes(StandardCharsets.UTF_8), sample);
    }

    /// Western text can be valid CP949 by chance: `’s` reads as a rare syllable, and the `ÇÃ` of
    /// `COLEÇÃO` as a common one in the middle of a Latin word. Neither counts as Korean.
    private static boolean isKorean(String text) {
        var common = EUC_KR.newEncoder();
        int balance = 0;
        for (int i = 0; i < text.length(); i++) {
            char letter = text.charAt(i);
            if (letter <= 0x7f) {
                continue;
            }
            if (!common.canEncode(letter) || (isLatin(text, i - 1) && isLatin(text, i + 1))) {
                balance--;
            } else if (Character.UnicodeScript.of(letter) == Character.UnicodeScript.HANGUL) {
                balance++;
            }
        }
        return balance > 0;
    }

    private static boolean isLatin(String text, int index) {
        return index >= 0
                && index < text.length()
                && text.charAt(index) <= 0x7f
                && Character.isLetter(text.charAt(index));
    }
}
