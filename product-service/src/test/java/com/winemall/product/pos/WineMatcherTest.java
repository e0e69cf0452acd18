package com.winemall.product.pos;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.ProductId;
import com.winemall.product.pos.WineMatcher.Candidate;
import com.winemall.product.pos.WineMatcher.Match;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WineMatcherTest {

    private static final WineMatcher WINES =
            new WineMatcher(
                    List.of(
                            wine("bottle", "11111111", 1, false),
                            wine("case", "11111111", 6, false),
                            wine("2019", "22222222", 1, false),
                            wine("2020", "22222222", 1, false),
                            wine("old", "033333333333", 1, true),
                            wine("new", "033333333333", 1, false),
                            wine("only-case", "44444444", 6, false),
                            wine("carton", "15555555555555", 6, false),
                            wine("bottles-ean", "5901234123457", 6, false),
                            wine("gift-box", "9780201379624", 0, false),
                            caseWithOwn("own-ean", "4006381333931"),
                            caseWithOwn("own-14", "05012345678900"),
                            wine("gone", "7804320000001", 1, true),
                            wine("its-case", "7804320000001", 6, false),
                            wine("007", "", 1, false),
                            wine("08", "", 1, false),
                            wine("008", "", 1, false)));

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    '',   11111111,       DIFFERENCES, bottle
                    '',   11111111,       COUNT,       AMBIGUOUS
                    CASE, 11111111,       COUNT,       case
                    '',   22222222,       DIFFERENCES, AMBIGUOUS
                    '',   0033333333333,  COUNT,       new
                    next, 033333333333,   COUNT,       UNKNOWN
                    '',   44444444,       DIFFERENCES, AMBIGUOUS
                    '',   15555555555555, DIFFERENCES, carton
                    '',   5901234123457,  DIFFERENCES, AMBIGUOUS
                    '',   5901234123457,  COUNT,       AMBIGUOUS
                    '',   9780201379624,  DIFFERENCES, gift-box
                    '',   4006381333931,  DIFFERENCES, own-ean
                    '',   4006381333931,  COUNT,       own-ean
                    '',   05012345678900, DIFFERENCES, own-14
                    '',   7804320000001,  DIFFERENCES, AMBIGUOUS
                    '',   4006381333932,  DIFFERENCES, UNKNOWN
                    '',   (01)04006381333931(10)L42, DIFFERENCES, own-ean
                    '',   https://example.com/01/00033333333333/10/L42, DIFFERENCES, new
                    7,    '',             COUNT,       007
                    8,    '',             COUNT,       AMBIGUOUS
                    08,   '',             COUNT,       08
                    '',   '',             COUNT,       UNKNOWN
                    """)
    void a_line_finds_a_wine_only_if_it_can_mean_no_other(
            String sku, String barcode, UpdateKind kind, String expected) {
        var found =
                switch (WINES.find(new WineNumber(null, sku, barcode), kind)) {
                    case Match.One(var wine) -> wine.sku();
                    case Match.None(var outcome) -> outcome.name();
                };

        assertThat(found).isEqualTo(expected);
    }

    private static Candidate wine(String sku, String barcode, int packSize, boolean archived) {
        return new Candidate(
                new ProductId(UUID.randomUUID()), sku, barcode, false, packSize, archived, sku);
    }

    private static Candidate caseWithOwn(String sku, String barcode) {
        return new Candidate(new ProductId(UUID.randomUUID()), sku, barcode, true, 6, false, sku);
    }
}
