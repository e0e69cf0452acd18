package com.winemall.product;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.ProductId;
import com.winemall.settings.CurrentSettings;
import com.winemall.test.TestTokens;
import java.io.IOException;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.client.RestTestClient;
import tools.jackson.databind.JsonNode;

/// The days of POS files. Each test has the wines `@A` and `@B` with twenty bottles each, and two
/// days of its own, `$1` and `$2`.
@ProductServiceTest
class StockFileIT {

    private static final AtomicInteger TESTS = new AtomicInteger();
    private static final String SALES = "kind=SALES";
    private static final String OF_DAY = "kind=SALES&day=$1";

    private final LocalDate day = LocalDate.of(2023, 1, 1).plusDays(3L * TESTS.getAndIncrement());
    private final String sku = UUID.randomUUID() + "-";
    private final String admin = TestTokens.admin(new CustomerId(UUID.randomUUID()));
    private final RestTestClient http;
    private final JdbcClient jdbc;
    private final ZoneId zone;
    private final Wines wines;
    private final ProductId a;
    private final ProductId b;

    StockFileIT(@LocalServerPort int port, JdbcClient jdbc, CurrentSettings settings) {
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
        this.jdbc = jdbc;
        this.zone = settings.get().zone();
        this.wines = new Wines(http, admin);
        this.a = wines.add(Map.of("sku", sku + "A", "initialStock", 20));
        this.b = wines.add(Map.of("sku", sku + "B", "initialStock", 20));
    }

    @ParameterizedTest
    @ValueSource(strings = {"$1", "$1 10:15", "$1 00:00:00"})
    void a_count_covers_the_sales_of_an_earlier_date(String date) {
        count(17, "$2T09:00");

        assertThat(upload(SALES, "Date,Receipt,SKU,Qty\n" + date + ",7,@A,3\nnonsense,8,@B,1"))
                .isEqualTo("SUPERSEDED INVALID");

        assertThat(stock()).isEqualTo("17 20");
    }

    @ParameterizedTest
    @CsvSource({"BEFORE, SUPERSEDED, 17 19", "AFTER, RECORDED, 14 19"})
    void a_date_alone_on_the_day_of_a_count_needs_an_answer(
            String answer, String outcome, String stock) {
        count(17, "$1T12:00");
        var file = "Date,Receipt,SKU,Qty\n$1,7,@A,3\n$1,7,@B,1";

        assertThat(upload(SALES, file)).isEqualTo("409 COUNTED_THAT_DAY");
        assertThat(stock()).isEqualTo("17 20");

        assertThat(upload(SALES + "&dayOfCount=" + answer, file)).isEqualTo(outcome + " RECORDED");
        assertThat(stock()).isEqualTo(stock);
    }

    @Test
    void a_count_after_the_last_sale_or_after_the_upload_raises_no_question() {
        upload(OF_DAY, "SKU,Qty\n@A,3");
        count(20, "$1T12:00");
        assertThat(upload(OF_DAY, "SKU,Qty\n@A,3")).isEqualTo("ALREADY_RECORDED");

        assertThat(upload(SALES + "&at=" + time("$1T11:00"), "Date,Receipt,SKU,Qty\n$1,7,@A,1"))
                .isEqualTo("SUPERSEDED");
        assertThat(stock()).isEqualTo("17 20");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "&columns=receipt:1,date:2,time:3,sku:4,quantity:5",
                "&columns=receipt:1,date:2,sku:4,quantity:5",
                "&columns=receipt:1,time:3,sku:4,quantity:5&day=$1",
                "&columns=receipt:1,sku:4,quantity:5&day=$1"
            })
    void receipt_numbers_may_restart_each_day(String query) {
        var first = "No.;On;At;Article;Units\n1;$1;09:20;@A;2\n2;$1;16:45;@B;4";
        var second = "No.;On;At;Article;Units\n1;$2;09:20;@A;2\n2;$2;12:05;@B;1";
        var ofSecond = SALES + query.replace("$1", "$2");

        assertThat(upload(SALES + query, first)).isEqualTo("RECORDED RECORDED");
        assertThat(upload(ofSecond, second)).isEqualTo("RECORDED RECORDED");

        assertThat(upload(SALES + query, first)).isEqualTo("ALREADY_RECORDED ALREADY_RECORDED");
        assertThat(stock()).isEqualTo("16 15");
    }

    @Test
    void the_preview_shows_a_date_alone_as_a_day() {
        var preview =
                http.post()
                        .uri("/api/products/stock-updates/files/columns")
                        .header("Authorization", "Bearer " + admin)
                        .contentType(MediaType.APPLICATION_OCTET_STREAM)
                        .body(
                                "Datum;Artikelnummer;Menge\n2.5.2022;A;1\nnonsense;A;1"
                                        .getBytes(UTF_8))
                        .exchange()
                        .returnResult(JsonNode.class)
                        .getResponseBody();

        assertThat(preview.toString())
                .contains(
                        "{\"field\":\"date\",\"kind\":\"DAY\",\"text\":\"2022-05-02\"}",
                        "{\"field\":\"date\",\"kind\":\"UNUSED\",\"text\":\"nonsense\"}");
    }

    @Test
    void a_receipt_counts_once_with_and_without_its_time() {
        upload(SALES, "Receipt,Date,Time,SKU,Qty\n1,$1,09:20,@A,2");
        upload(SALES, "Receipt,Date,SKU,Qty\n1,$1,@A,2\n2,$1,@B,4");

        upload(SALES, "Receipt,Date,Time,SKU,Qty\n1,$1,09:20,@A,2\n2,$1,16:45,@B,4");

        assertThat(stock()).isEqualTo("18 16");
    }

    @ParameterizedTest
    @CsvSource({"REPLACE, 20 17", "ADD, 18 17"})
    void a_second_file_of_a_day_replaces_the_first_or_is_added_as_the_caller_says(
            String answer, String stock) {
        upload(OF_DAY, "SKU,Qty\n@A,2");
        var second = "SKU,Qty\n@B,3";

        assertThat(upload(OF_DAY + "&preview=true", second)).isEqualTo("409 DAY_HAS_FILE");
        upload(OF_DAY + "&preview=true&earlierFile=" + answer, second);
        assertThat(upload(OF_DAY, second)).isEqualTo("409 DAY_HAS_FILE");
        assertThat(stock()).isEqualTo("18 20");

        assertThat(upload(OF_DAY + "&earlierFile=" + answer, second)).isEqualTo("RECORDED");
        assertThat(upload(OF_DAY + "&earlierFile=" + answer, second)).isEqualTo("ALREADY_RECORDED");
        assertThat(upload(OF_DAY, second)).isEqualTo("ALREADY_RECORDED");
        assertThat(stock()).isEqualTo(stock);
    }

    @Test
    void each_file_of_a_day_can_be_sent_again_until_one_replaces_them_all() {
        var first = "SKU,Qty\n@A,2";
        var second = "SKU,Qty\n@A,2\n@B,1";
        upload(OF_DAY + "&earlierFile=ADD", first);
        upload(OF_DAY + "&earlierFile=ADD", second);

        upload(OF_DAY, first);
        upload(OF_DAY + "&earlierFile=ADD", first);
        upload(OF_DAY, "SKU,Qty\n@B,1.0\n@A,2");
        assertThat(stock()).isEqualTo("16 19");

        upload(OF_DAY + "&earlierFile=REPLACE", "SKU,Qty\n@A,5");
        assertThat(stock()).isEqualTo("15 20");
        assertThat(upload(OF_DAY, second)).isEqualTo("409 DAY_HAS_FILE");
        upload(OF_DAY + "&earlierFile=ADD", second);
        assertThat(stock()).isEqualTo("13 19");
    }

    @Test
    void of_two_files_that_arrive_together_only_one_is_the_first() {
        assertThat(
                        Stream.of("@A", "@B")
                                .parallel()
                                .map(it -> upload(OF_DAY, "SKU,Qty\n" + it + ",2")))
                .containsExactlyInAnyOrder("RECORDED", "409 DAY_HAS_FILE");
    }

    @Test
    void a_file_that_recorded_nothing_is_corrected_without_a_question() {
        upload(OF_DAY, "SKU,Qty,Date\n@A,2,nonsense");

        assertThat(upload(OF_DAY, "SKU,Qty,Date\n@A,2,$1")).isEqualTo("RECORDED");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    017                     | $1T18:00       |                 | Receipt,Date      | 017,$1
                    017                     | $1T18:00       |                 | Receipt,Date      | 17,$1 18:05
                    17                      | $2T08:00:07.25 |                 | Receipt,Date,Time | 17,$1,10:15
                    17                      | $1T23:59:59    | &day=$1         | Receipt           | 17
                    017 2022-05-01T01:15:20Z | 2022-05-01T10:15 |              | Receipt,Time      | 17,2022-05-01T01:15Z
                    @                       | $1T18:00       | &reference=@    | Date              | $1
                    @                       | $1T18:00       | &reference=@    | Receipt,Date      | 17,$1
                    day/$1//#1              | $1T23:59:59    | &day=$1         | Date              | $1
                    day/$1//#1              | $1T23:59:59    | &day=$1         | Date,Time         | $1,10:15
                    day/$1//#1              | $1T23:59:59    | &day=$1         | Receipt,Date      | 17,$1
                    day/$1/Bar/#1           | $1T23:59:59    | &day=$1&reference=Bar | Date        | $1 10:15
                    """)
    void a_file_that_2_1_has_recorded_does_not_count_again(
            String reference, String at, String query, String titles, String cells)
            throws IOException {
        storeAsIn21(reference, -3, at);
        var file = "SKU,Qty,%s\n@A,1,%2$s\n@A,2,%2$s".formatted(titles, cells);

        assertThat(upload(SALES + (query == null ? "" : query), file))
                .isEqualTo("ALREADY_RECORDED ALREADY_RECORDED");

        assertThat(stock()).isEqualTo("20 20");
    }

    @Test
    void a_receipt_that_2_1_has_summed_over_days_hides_none_of_a_later_day() throws IOException {
        storeAsIn21("1", -3, "$1T18:00");

        assertThat(upload(SALES, "Receipt,Date,SKU,Qty\n1,2022-05-01,@A,1\n1,$1,@A,2\n1,$2,@A,3"))
                .isEqualTo("ALREADY_RECORDED ALREADY_RECORDED RECORDED");

        assertThat(stock()).isEqualTo("17 20");
    }

    @Test
    void a_day_that_2_1_has_recorded_is_not_replaced_unasked() throws IOException {
        storeAsIn21("day/$1//#1", -3, "$1T23:59:59");
        var file = "SKU,Qty,Date\n@A,5,$1 10:15";

        assertThat(upload(OF_DAY, file)).isEqualTo("409 DAY_HAS_FILE");
        upload(OF_DAY + "&earlierFile=REPLACE", file);

        assertThat(stock()).isEqualTo("18 20");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Date", "Time", "Receipt"})
    void a_count_refuses_a_column_that_it_would_not_use(String title) {
        assertThat(upload("kind=COUNT&at=" + time("$2T09:00"), "SKU,Qty," + title + "\n@A,5,$1"))
                .isEqualTo("400 INVALID_REQUEST");
    }

    /// Stores a report of `@A` as 2.1.0 did, and migrates it. Only a receipt had a key, which ended
    /// in the minute of its time.
    private void storeAsIn21(String reference, int quantity, String at) throws IOException {
        var key =
                reference.matches("\\d.*")
                        ? reference.replaceFirst("^0", "").replaceFirst("\\d\\dZ$", "00Z")
                        : null;
        jdbc.sql(
                        """
                        insert into stock_report (product_id, kind, reference, receipt_key, quantity, at)
                        values (?, 'DIFFERENCES', ?, ?, ?, ?)
                        """)
                .params(a.value(), filled(reference), key, quantity, Timestamp.from(time(at)))
                .update();
        var migration =
                new PathMatchingResourcePatternResolver()
                        .getResources("classpath*:db/migration/V*__identify_receipts_by_day.sql")[
                        0];
        var ofThisWine =
                migration.getContentAsString(UTF_8).replaceFirst(";\\s*$", " and product_id = ?");
        jdbc.sql(ofThisWine).param(a.value()).update();
    }

    private void count(int units, String at) {
        assertThat(upload("kind=COUNT&at=" + time(at), "SKU,Qty\n@A," + units))
                .isEqualTo("RECORDED");
    }

    private Instant time(String local) {
        return LocalDateTime.parse(filled(local)).atZone(zone).toInstant();
    }

    private String stock() {
        return wines.stock(a).onHand() + " " + wines.stock(b).onHand();
    }

    /// Returns the outcomes of the rows, or the status and the code of a refusal.
    private String upload(String query, String file) {
        var response =
                http.post()
                        .uri("/api/products/stock-updates/files?" + filled(query))
                        .header("Authorization", "Bearer " + admin)
                        .contentType(MediaType.APPLICATION_OCTET_STREAM)
                        .body(filled(file).getBytes(UTF_8))
                        .exchange()
                        .returnResult(JsonNode.class);
        var body = response.getResponseBody();
        return response.getStatus().is2xxSuccessful()
                ? String.join(" ", body.findValuesAsString("outcome"))
                : response.getStatus().value() + " " + body.path("code").asString();
    }

    private String filled(String text) {
        return text.replace("@", sku)
                .replace("$1", day.toString())
                .replace("$2", day.plusDays(1).toString());
    }
}
