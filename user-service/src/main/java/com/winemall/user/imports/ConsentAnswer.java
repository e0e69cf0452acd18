package com.winemall.user.imports;

import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What a cell of a file says about marketing, in the words of shops and newsletter tools.
enum ConsentAnswer {
    YES(
            "yes y true t 1 o ○ ◯ oui vrai ja wahr waar subscribed subscribe optin optedin 예 네 동의 동의함 수신 수신함 수신동의 수신허용"),
    /// Some shops also write this for a customer whom they have never asked.
    NO("no n false f 0 non faux nein falsch nee onwaar 아니요 아니오 미동의 동의안함"),
    /// A cross means "no" in Korea, and ticks a box elsewhere. It counts as "no" in a column of
    /// consents, and as a tick in a column of those who have unsubscribed.
    CROSS("x × ✕ ✗"),
    /// The customer has unsubscribed, or the newsletter tool has stopped emailing the address.
    UNSUBSCRIBED(
            "unsubscribed unsubscribe unsub optout optedout cleaned bounced complained"
                    + " suppressed 거부 수신거부 수신안함"),
    /// The customer has neither agreed nor opted out.
    UNDECIDED(
            "neversubscribed notsubscribed nonsubscribed transactional pending unconfirmed"
                    + " inactive archived"),
    /// This may be the status of an account, so it says nothing about marketing.
    ACTIVE("active enabled"),
    UNKNOWN("");

    private static final Pattern SEPARATORS = Pattern.compile("[\\s_-]");

    private final String words;

    ConsentAnswer(String words) {
        this.words = " " + words + " ";
    }

    boolean isNo() {
        return this == NO || this == CROSS;
    }

    static ConsentAnswer of(String cell) {
        var word = " " + SEPARATORS.matcher(cell).replaceAll("").toLowerCase(Locale.ROOT) + " ";
        return Stream.of(values())
                .filter(it -> it.words.contains(word))
                .findFirst()
                .orElse(UNKNOWN);
    }
}
