package com.winemall.product.vocabulary;

import com.winemall.starter.search.SearchText;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A phonetic key: capitals that are the same for the usual ways to write a foreign name, such as
/// `SATO` for 샤또, 샤토, 사토 and château. Stored with each product; see [SearchText].
///
/// The phonetic encoders of PostgreSQL and Commons Codec do not support Hangul. A romanisation
/// would not do either, because it distinguishes sounds that must be equal here: ㄲ and ㅋ, ㅐ and ㅔ,
/// 샤 and 사, and a consonant with and without ㅡ.
public final class PhoneticKey {

    /// This list and the next two are in the order of Unicode's conjoining Hangul letters.
    private static final List<String> INITIALS = letters("g k n d t l m b p s s - j c c k t p h");

    private static final List<String> VOWELS =
            letters("a e ia ie o e io ie o ua ue ue io u uo ue i iu - i i");
    private static final List<String> FINALS =
            letters("k k ks n nj n t l lk lm lb ls lt lp l m p ps t t n t t k t p -");

    private static final int FIRST_INITIAL = 0x1100;
    private static final int FIRST_VOWEL = 0x1161;
    private static final int FIRST_FINAL = 0x11a8;

    private static final Pattern KOREAN_VOWEL = Pattern.compile("[\u1161-\u1175]");

    /// These rules reduce Latin spelling to the consonants that Korean has. They mostly follow
    /// French pronunciation.
    private static final List<Rule> LATIN =
            List.of(
                    new Rule("e?aux?", "o"),
                    new Rule("ou|w", "u"),
                    new Rule("oi", "ua"),
                    new Rule("gn", "ni"),
                    new Rule("s?ch|sh|c(?=[eiy])", "s"),
                    new Rule("qu?|c", "k"),
                    new Rule("ph|f", "p"),
                    new Rule("(?<=[gkrt])h", ""),
                    new Rule("x", "ks"),
                    new Rule("v", "b"),
                    new Rule("z", "j"),
                    new Rule("y", "i"),
                    new Rule("r", "l"));

    private static final List<Rule> BOTH =
            List.of(
                    new Rule("([a-z])\\1+", "$1"),
                    new Rule("(?<=[sjc])i(?=[aeou])", ""),
                    new Rule("ou", "o"));

    /// The consonants that can end a syllable, and the same ones at the start of the next.
    private static final String MOVABLE_FINALS = "ᆨᆩᆫᆮᆯᆷᆸᆺᆻᆼᆽᆾᆿᇀᇁᇂ";

    private static final String MOVED_FINALS = "ᄀᄁᄂᄃᄅᄆᄇᄉᄊᄋᄌᄎᄏᄐᄑᄒ";
    private static final int PREFIX_LENGTH_MIN = 2;

    private PhoneticKey() {}

    /// Whether a folded text has a Korean syllable; initial consonants alone have no sound.
    public static boolean isKorean(String folded) {
        return KOREAN_VOWEL.matcher(folded).find();
    }

    /// @param folded the text folded by [SearchText], without spaces
    public static String of(String folded) {
        var letters = new StringBuilder();
        apply(LATIN, folded).codePoints().forEach(letter -> letters.append(romanised(letter)));
        return apply(BOTH, letters.toString()).toUpperCase(Locale.ROOT);
    }

    /// Returns the sounds with which an unfinished Korean word may begin. Its last consonant may
    /// belong to the next syllable: while 까베 is being typed, the keyboard shows 깝.
    public static List<String> prefixKeys(String word) {
        return Stream.of(word, withNextSyllableStarted(word))
                .map(PhoneticKey::of)
                .filter(sound -> sound.length() >= PREFIX_LENGTH_MIN)
                .distinct()
                .toList();
    }

    private static String withNextSyllableStarted(String word) {
        int last = MOVABLE_FINALS.indexOf(word.charAt(word.length() - 1));
        return last < 0 ? word : word.substring(0, word.length() - 1) + MOVED_FINALS.charAt(last);
    }

    private static String romanised(int letter) {
        if (letter >= FIRST_INITIAL && letter < FIRST_INITIAL + INITIALS.size()) {
            return INITIALS.get(letter - FIRST_INITIAL);
        }
        if (letter >= FIRST_VOWEL && letter < FIRST_VOWEL + VOWELS.size()) {
            return VOWELS.get(letter - FIRST_VOWEL);
        }
        if (letter >= FIRST_FINAL && letter < FIRST_FINAL + FINALS.size()) {
            return FINALS.get(letter - FIRST_FINAL);
        }
        return Character.toString(letter);
    }

    private static String apply(List<Rule> rules, String text) {
        var result = text;
        for (var rule : rules) {
            result = rule.pattern().matcher(result).replaceAll(rule.replacement());
        }
        return result;
    }

    /// @param letters the letters, with `-` for a silent one
    private static List<String> letters(String letters) {
        return List.of(letters.replace("-", "").split(" ", -1));
    }

    private record Rule(Pattern pattern, String replacement) {

        Rule(String pattern, String replacement) {
            this(Pattern.compile(pattern), replacement);
        }
    }
}
