package com.winemall.product;

import static com.winemall.product.WineImports.counts;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.ProductId;
import com.winemall.product.catalogue.DeleteProductHandler;
import com.winemall.product.photos.PhotoDownloadRepository;
import com.winemall.starter.jobs.HousekeepingJob;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.client.RestTestClient;
import tools.jackson.databind.JsonNode;

/// The photos that a list of wines names by their addresses. The tests tell photos by their widths.
@ProductServiceTest
class ImportPhotosIT {

    @AutoClose private final PhotoHost host = new PhotoHost();
    private final String producer = "Domaine " + UUID.randomUUID();
    private final JdbcClient jdbc;
    private final int port;

    ImportPhotosIT(JdbcClient jdbc, @LocalServerPort int port) {
        this.jdbc = jdbc;
        this.port = port;
    }

    @Test
    void photos_arrive_in_their_order_and_the_same_file_retries_only_what_has_failed() {
        host.statuses.put("/13.png", 404);
        var file = list(row("Merle", "/12.png", "/13.png", "/11.png", "/copy/11.png"));
        assertThat(imports().postForBody("/preview", file).path("withPhotos").asInt()).isOne();

        var first = awaitPhotos(start(file));

        assertThat(widths("Merle")).containsExactly(12, 11);
        assertThat(numbers(first)).isEqualTo("3 stored, 0 skipped, 1 failed");
        assertThat(first.at("/failures/0/title").asString()).contains("Merle");
        assertThat(first.at("/failures/0/address").asString()).isEqualTo(host.url("/13.png"));
        assertThat(first.at("/failures/0/httpStatus").asInt()).isEqualTo(404);

        host.statuses.clear();
        host.calls.clear();
        var again = start(file);

        assertThat(numbers(awaitPhotos(again))).isEqualTo("1 stored, 0 skipped, 0 failed");
        assertThat(counts(imports().get("/jobs/" + again))).isEqualTo("0 0 1 0");
        assertThat(host.calls).containsExactly("/13.png");
        assertThat(widths("Merle")).containsExactly(12, 11, 13);
    }

    @Test
    void each_variant_of_shopify_gets_the_pictures_of_its_product() {
        var file =
                """
                Handle,Title,Vendor,Type,Tags,Option1 Value,Variant Price,Image Src,Variant Image
                merle,Merle 2021,%1$s,Red Wine,France,750ml,39000,%2$s/11.png,
                merle,,,,,1.5L,80000,%2$s/12.png,%2$s/12.png
                merle,,,,,,,%2$s/13.png,
                """
                        .formatted(producer, host.url(""));

        var id = start(file.getBytes(UTF_8));
        awaitPhotos(id);

        assertThat(counts(imports().get("/jobs/" + id))).isEqualTo("2 0 0 0");
        assertThat(idsOf("Merle").stream().map(this::widths))
                .containsExactly(List.of(11, 12, 13), List.of(12, 11, 13));
    }

    @Test
    void text_that_is_no_address_and_a_ninth_photo_are_reported() {
        var paths = IntStream.rangeClosed(1, 10).mapToObj(it -> "/" + it + ".png");
        var file = list(row("Merle", paths.toArray(String[]::new)), row("Grive") + "grive.jpg");

        var photos = awaitPhotos(start(file));

        assertThat(widths("Merle")).containsExactly(1, 2, 3, 4, 5, 6, 7, 8);
        assertThat(photos.findValuesAsString("reason"))
                .containsExactly("TOO_MANY_PHOTOS", "NOT_AN_ADDRESS");
    }

    @Test
    void a_wine_with_an_uploaded_photo_gets_none_even_if_its_download_has_begun() {
        var merle = wines().add(Map.of("name", "Merle", "producer", producer));
        wines().photograph(merle, Wines.photo("png", 30)).expectStatus().isNoContent();
        var id = start(list(row("Merle", "/11.png"), row("Grive", "/held/12.png")));
        await().until(() -> host.calls.contains("/held/12.png"));

        wines().photograph(idOf("Grive"), Wines.photo("png", 31)).expectStatus().isNoContent();
        host.release();

        assertThat(numbers(awaitPhotos(id))).isEqualTo("0 stored, 2 skipped, 0 failed");
        assertThat(host.calls).containsExactly("/held/12.png");
        assertThat(widths("Merle")).containsExactly(30);
        assertThat(widths("Grive")).containsExactly(31);
    }

    @Test
    void a_busy_host_gets_four_attempts() {
        host.statuses.putAll(Map.of("/11.png", 503, "/12.png", 503));
        var id = start(list(row("Merle", "/11.png"), row("Grive", "/12.png")));

        awaitRetries(1, 2);
        host.statuses.remove("/11.png");
        TestClock.RUNNING.advance(Duration.ofMinutes(1));
        awaitRetries(2, 1);
        await().until(() -> !widths("Merle").isEmpty());
        TestClock.RUNNING.advance(Duration.ofMinutes(5));
        awaitRetries(3, 1);
        TestClock.RUNNING.advance(Duration.ofMinutes(30));

        var photos = awaitPhotos(id);
        assertThat(numbers(photos)).isEqualTo("1 stored, 0 skipped, 1 failed");
        assertThat(photos.at("/failures/0/httpStatus").asInt()).isEqualTo(503);
        assertThat(host.calls).filteredOn("/12.png"::equals).hasSize(4);
    }

    @Test
    void a_download_whose_lease_has_ended_is_made_again_and_stored_once() {
        var id = start(list(row("Merle", "/held/11.png")));
        await().until(() -> host.calls.size() == 1);

        TestClock.RUNNING.advance(Duration.ofMinutes(1));
        await().until(() -> host.calls.size() == 2);
        host.release();

        assertThat(numbers(awaitPhotos(id))).isEqualTo("1 stored, 0 skipped, 0 failed");
        assertThat(widths("Merle")).containsExactly(11);
    }

    @Test
    void a_slow_host_gets_two_requests_and_delays_no_other_host() {
        var slow =
                Stream.of("Geai", "Pie", "Caille", "Tourterelle", "Alouette", "Pinson", "Héron")
                        .map(it -> row(it, "/held/11.png").replace("127.0.0.1", "localhost"));
        var id =
                start(
                        list(
                                Stream.concat(slow, Stream.of(row("Merle", "/12.png", "/13.png")))
                                        .toArray(String[]::new)));

        await().until(() -> widths("Merle").size() == 2);
        await().until(() -> host.calls.stream().filter("/held/11.png"::equals).count() >= 2);

        assertThat(host.calls).filteredOn("/held/11.png"::equals).hasSize(2);
        host.release();
        assertThat(numbers(awaitPhotos(id))).isEqualTo("9 stored, 0 skipped, 0 failed");
    }

    @Test
    void undoing_removes_the_photos_of_the_import_and_ends_its_downloads() {
        wines().add(Map.of("name", "Merle", "producer", producer));
        awaitPhotos(start(list(row("Merle", "/10.png"))));
        var id =
                start(
                        list(
                                row("Merle", "/10.png", "/11.png", "/held/12.png"),
                                row("Grive", "/13.png"),
                                row("Pie", "/14.png")));
        await().until(() -> photos(id).path("stored").asInt() == 3);
        wines().change(idOf("Pie"), Map.of("description", "Plums")).expectStatus().isOk();

        var undone = imports().complete(id, "reversal");

        assertThat(undone.path("kept").asInt()).isOne();
        assertThat(photos(id).path("waiting").asInt()).isZero();
        assertThat(widths("Merle")).containsExactly(10);
        assertThat(idsOf("Grive")).isEmpty();
        assertThat(widths("Pie")).containsExactly(14);
    }

    @Test
    void only_the_addresses_of_stored_photos_outlive_their_import_and_none_its_wine(
            @Autowired HousekeepingJob housekeeping,
            @Autowired PhotoDownloadRepository downloads,
            @Autowired DeleteProductHandler deleting) {
        var id = start(list(row("Merle", "/11.png", "/bytes/12")));
        awaitPhotos(id);
        var merle = idOf("Merle");
        var states =
                jdbc.sql("select state from photo_download where product_id = ? order by id")
                        .param(merle.value())
                        .query(String.class);
        housekeeping.purge(downloads);
        assertThat(states.list()).containsExactly("STORED", "FAILED");

        jdbc.sql("delete from product_import where id = ?::uuid").param(id).update();
        housekeeping.purge(downloads);
        assertThat(states.list()).containsExactly("STORED");

        deleting.handle(merle);
        assertThat(states.list()).isEmpty();
    }

    /// Each request gets a new token, because tests advance the clock.
    private WineImports imports() {
        return new WineImports(port);
    }

    private Wines wines() {
        return new Wines(
                RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build(),
                TestTokens.admin(new CustomerId(UUID.randomUUID())));
    }

    private String row(String name, String... paths) {
        var images = Stream.of(paths).map(host::url).collect(Collectors.joining(", ", "\"", "\""));
        return "%s,%s,Red,France,45000,%s"
                .formatted(name, producer, paths.length == 0 ? "" : images);
    }

    private static byte[] list(String... rows) {
        return ("Name,Producer,Type,Country,Price,Images\n" + String.join("\n", rows))
                .getBytes(UTF_8);
    }

    /// Returns the id of the import when it has stored its wines.
    private String start(byte[] file) {
        return imports().awaitEnd(imports().start("", file)).path("id").asString();
    }

    private JsonNode photos(String id) {
        return imports().get("/jobs/" + id + "/photos");
    }

    private JsonNode awaitPhotos(String id) {
        return await().atMost(Duration.ofMinutes(1))
                .until(() -> photos(id), it -> it.path("waiting").asInt() == 0);
    }

    private void awaitRetries(int attempts, int downloads) {
        var waiting =
                jdbc.sql(
                                """
                                select count(*) from photo_download
                                where address like ? and state = 'WAITING' and attempts = ? and not is_leased
                                """)
                        .params(host.url("/%"), attempts)
                        .query(Integer.class);
        await().until(() -> waiting.single() == downloads);
    }

    private static String numbers(JsonNode photos) {
        return Stream.of("stored", "skipped", "failed")
                .map(it -> photos.path(it).asInt() + " " + it)
                .collect(Collectors.joining(", "));
    }

    private List<ProductId> idsOf(String name) {
        return jdbc.sql("select id from product where producer = ? and name = ? order by bottle_ml")
                .params(producer, name)
                .query((row, _) -> new ProductId(row.getObject("id", UUID.class)))
                .list();
    }

    private ProductId idOf(String name) {
        return idsOf(name).getFirst();
    }

    private List<Integer> widths(String name) {
        return widths(idOf(name));
    }

    private List<Integer> widths(ProductId wine) {
        return jdbc.sql("select content from product_photo where product_id = ? order by position")
                .param(wine.value())
                .query((row, _) -> widthOf(row.getBytes("content")))
                .list();
    }

    private static int widthOf(byte[] photo) {
        try {
            return ImageIO.read(new ByteArrayInputStream(photo)).getWidth();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
