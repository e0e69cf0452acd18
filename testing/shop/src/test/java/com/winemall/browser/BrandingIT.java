package com.winemall.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.shop.FailingWine;
import com.winemall.shop.Merchant;
import com.winemall.shop.Shop;
import com.winemall.shop.ShopTest;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.ClassPathResource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A shop with its own name, logo, first page, and a colour that is too light to read on paper.
@ShopTest
@Tag("slow")
class BrandingIT {

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final Shop shop;
    private final Merchant merchant;
    private final String address;
    private JsonNode branding;

    BrandingIT(Shop shop) {
        this.shop = shop;
        this.merchant = shop.merchant();
        this.address = shop.url().toString();
    }

    @BeforeEach
    void choose_the_branding() throws Exception {
        branding = chooseBranding(shop);
    }

    /// Returns the shop as the frontend knows it, with the paths of its `logo` and its `picture`.
    static JsonNode chooseBranding(Shop shop) throws Exception {
        shop.merchant().changeSettings("merchant", seller -> seller.put("name", "Léon SARL"));
        var logo = upload(shop, 64);
        var picture = upload(shop, 640);
        shop.merchant()
                .changeSettings(
                        "branding",
                        branding -> {
                            branding.put("name", "Léon & Fils")
                                    .put("accent", "#ffd700")
                                    .put("logo", logo)
                                    .put("picture", picture);
                            branding.putObject("intro")
                                    .put("en", "Small growers from Burgundy.\nSince 1921.")
                                    .put("ko", "부르고뉴의 작은 도멘을 소개합니다.");
                        });
        shop.caches().refreshGateway();
        return shop.merchant().read("/api/shop");
    }

    /// Uploads a black picture, and returns its name.
    private static String upload(Shop shop, int width) throws Exception {
        var png = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(width, width / 2, BufferedImage.TYPE_INT_RGB), "png", png);
        var request =
                HttpRequest.newBuilder(shop.url().resolve("/api/settings/pictures"))
                        .header("Authorization", "Bearer " + shop.merchant().login().token())
                        .header("Content-Type", "image/png")
                        .POST(BodyPublishers.ofByteArray(png.toByteArray()));
        var response = HTTP.send(request.build(), BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JsonMapper.shared().readTree(response.body()).get("name").asString();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/",
                "/products/{id}",
                "/products/" + FailingWine.ID,
                "/orders",
                "/pay/1",
                "/console",
                "/no/such/page"
            })
    void a_document_has_the_shops_name_and_icon(String path) throws Exception {
        assertThat(get(path.replace("{id}", anyWine())))
                .contains(
                        "Léon &amp; Fils</title>",
                        "<link rel=\"icon\" href=\"" + branding.get("logo").asString() + "\" />")
                .doesNotContain("WineMall");
    }

    @Test
    void a_link_to_the_first_page_shows_the_merchants_lines_and_picture() throws Exception {
        assertThat(get("/"))
                .contains(
                        "\"og:site_name\" content=\"Léon &amp; Fils\"",
                        "\"og:description\" content=\"부르고뉴의 작은 도멘을 소개합니다.\"",
                        "\"og:image\" content=\""
                                + address
                                + branding.get("picture").asString()
                                + "\"");
    }

    @Test
    void before_the_opening_links_and_the_sitemap_reveal_no_wine() throws Exception {
        var wine = anyWine();
        merchant.changeAccess("opening", opening -> opening.put("open", false));

        assertThat(get("/products/" + wine)).contains("noindex").doesNotContain("og:");
        assertThat(get("/sitemap.xml")).contains("/terms").doesNotContain("/products/");
    }

    @ParameterizedTest
    @ValueSource(strings = {"storefront", "payment"})
    void no_file_that_a_customer_downloads_names_the_software(String entryPoint) {
        var chunks = JsonMapper.shared().readTree(built(entryPoint + ".json"));
        var scripts = chunks.findValuesAsString("file");
        var styles =
                chunks.findValues("css").stream()
                        .flatMap(JsonNode::valueStream)
                        .map(JsonNode::asString);

        assertThat(
                        Stream.concat(
                                styles, scripts.stream().flatMap(it -> Stream.of(it, it + ".map"))))
                .isNotEmpty()
                .noneMatch(file -> built(file).matches("(?is).*(winemall|와인몰).*"));
    }

    private static String built(String name) {
        try {
            return new ClassPathResource("frontend/" + name).getContentAsString(UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String get(String path) throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create(address + path)).header("Accept", "text/html");
        return HTTP.send(request.build(), BodyHandlers.ofString(UTF_8)).body();
    }

    private String anyWine() {
        return merchant.read("/api/products?size=1").at("/content/0/id").asString();
    }
}
