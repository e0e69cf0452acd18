package com.winemall.spreadsheets;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The columns of a file that no field reads. An import checks their cells, so that it never treats
/// a row that the file marks as deleted, for example, like any other.
public final class UnmappedColumns {

    private static final Pattern PUNCTUATION = Pattern.compile("[^\\p{L}\\p{N}\\p{Sc}]");

    private static final String INACTIVE_WORDS =
            "deleted|removed|erased|anonymi[sz]ed|trash(?:ed)?|archived|discontinued|delisted"
                    + "|blocked|banned|blacklist(?:ed)?|suspended|locked|fraud|deceased|disabled"
                    + "|deactivated|inactive|hidden|unpublished|draft|recalled|notforsale|donotsell"
                    + "|supprimee?|archivee?|bloquee?|desactivee?|inactif|masquee?|brouillon"
                    + "|geloscht|gesperrt|archiviert|inaktiv|deaktiviert|eliminado|eliminato"
                    + "|삭제|탈퇴|차단|정지|불량|블랙리스트|단종|숨김|비공개|판매중지|판매종료|진열안함";
    private static final String ACTIVE_WORDS =
            "active|enabled|published|visible|forsale|actif|publie|aktiv|활성|사용|진열|판매";

    private static final Pattern INACTIVE = Pattern.compile("(?:" + INACTIVE_WORDS + ")(?:회원|됨)?");
    private static final Pattern INACTIVE_TITLE =
            titlePattern(INACTIVE_WORDS, "at|on|date|le|am|일|일시|일자|");
    private static final Pattern ACTIVE_TITLE = titlePattern(ACTIVE_WORDS, "");

    /// Zeros are also how databases write a missing date.
    private static final Pattern NO =
            Pattern.compile("0+|no|n|false|f|non|faux|nein|falsch|아니[오요]|정상");

    private static final Pattern PLACEHOLDER = Pattern.compile("(?:null|none|na)?");

    private final List<Column> columns;

    /// @param alsoChecked the fields whose columns count although they are mapped
    public UnmappedColumns(MappedFile file, String... alsoChecked) {
        var also = Stream.of(alsoChecked).filter(file::has).map(file.columns()::get).toList();
        this.columns =
                IntStream.range(0, file.sheet().width())
                        .filter(it -> also.contains(it) || !file.columns().containsValue(it))
                        .mapToObj(it -> new Column(it, file.nameOf(it), key(file.nameOf(it))))
                        .toList();
    }

    /// Returns the row's cells in these columns, without the empty ones.
    public List<Cell> cells(MappedFile.Row row) {
        return columns.stream()
                .filter(it -> !row.cell(it.index()).isEmpty())
                .map(it -> {
                    var text = row.cell(it.index());
                    return new Cell(it.title(), it.key(), text, key(text));
                })
                .toList();
    }

    private static Pattern titlePattern(String words, String endings) {
        return Pattern.compile(
                "(?:is|date)?(?:account|customer|user|product|item|compte|회원|상품)?(?:is)?(?:%s)(?:회원)?(?:%sflag|여부|상태)?"
                        .formatted(words, endings));
    }

    private static String key(String text) {
        var letters = PUNCTUATION.matcher(Normalizer.normalize(text, Normalizer.Form.NFKD));
        return Normalizer.normalize(letters.replaceAll(""), Normalizer.Form.NFC)
                .toLowerCase(Locale.ROOT);
    }

    private record Column(int index, String title, String key) {}

    /// @param titleKey the title in lower case, without accents, blanks and punctuation
    /// @param textKey the text in the same form
    public record Cell(String title, String titleKey, String text, String textKey) {

        static Cell of(String title, String text) {
            return new Cell(title, key(title), text, key(text));
        }

        /// Whether the cell says that its row is deleted, blocked or hidden: by its text, by a flag
        /// under a title such as `Deleted`, or by a negative under a title such as `Active`.
        public boolean marksInactive() {
            if (INACTIVE_TITLE.matcher(titleKey).matches()) {
                return isSet();
            }
            return INACTIVE.matcher(textKey).matches()
                    || (ACTIVE_TITLE.matcher(titleKey).matches() && isNo());
        }

        /// Whether the cell sets a flag. Anything but a negative or a placeholder does, such as a
        /// date.
        public boolean isSet() {
            return !isNo() && (!PLACEHOLDER.matcher(textKey).matches() || hasSymbol());
        }

        public boolean isNo() {
            return NO.matcher(textKey).matches();
        }

        /// Names the cell for the merchant. All rows with a flag get the same name.
        public String label() {
            return INACTIVE_TITLE.matcher(titleKey).matches() ? title : title + ": " + text;
        }

        private boolean hasSymbol() {
            return text.codePoints()
                    .anyMatch(it -> Character.getType(it) == Character.OTHER_SYMBOL);
        }
    }
}
