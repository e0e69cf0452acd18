package com.winemall.local.wines;

import com.winemall.local.client.MallClient;
import com.winemall.local.client.UnexpectedResponseException;
import com.winemall.local.country.Country;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Gives a new mall its wines and discounts, and a release in which a newcomer can take part. Each
/// step can be retried after a failure.
public final class SampleShop {

    private static final int CONCURRENCY = 4;
    private static final String RELEASE_NAME = "Sassicaia 2019: the first release";
    private static final String RELEASE_WINE = "sassicaia-2019";
    private static final String RELEASE_PICTURE = "/bolgheri.png";
    private static final Map<String, String> RELEASE_STORY =
            Map.of(
                    "en",
                    """
                    Five kilometres of cypresses lead from the coast up to Bolgheri. In the 1940s, \
                    Mario Incisa della Rocchetta planted Cabernet on the stony ground nearby, and \
                    for twenty years only his family and friends drank the wine.

                    The 2019 had a cool spring and a bright September. We were given one case, and \
                    we are sharing it out bottle by bottle.
                    """,
                    "ko",
                    """
                    해안에서 볼게리 마을까지 사이프러스 길이 5킬로미터 이어집니다. 1940년대에 마리오 인치사 델라 로케타가 \
                    그 곁의 자갈밭에 카베르네를 심었고, 이 와인은 20년 동안 가족과 친구들만 마셨습니다.

                    2019년은 봄이 서늘하고 9월이 맑았습니다. 저희에게 들어온 한 상자를 한 병씩 나누어 드립니다.
                    """,
                    "fr",
                    """
                    Cinq kilomètres de cyprès montent de la côte jusqu’à Bolgheri. Dans les années \
                    1940, Mario Incisa della Rocchetta planta du cabernet sur les cailloux voisins, \
                    et pendant vingt ans, seuls sa famille et ses amis en burent le vin.

                    2019 a connu un printemps frais et un mois de septembre lumineux. Nous en avons \
                    reçu une seule caisse, que nous partageons bouteille par bouteille.
                    """);
    private static final Map<String, String> ABOUT_TITLE =
            Map.of("en", "About", "fr", "À propos", "ko", "소개");
    private static final Map<String, String> ABOUT_TEXT =
            Map.of(
                    "en",
                    """
                    We buy from growers we know, and share rare bottles **fairly**.

                    ## How to buy

                    - Order from [our cellar](/), for delivery or pick-up.
                    - Join a [limited release](/sales).
                    """,
                    "fr",
                    """
                    Nous connaissons nos vignerons, et partageons les vins rares **équitablement**.

                    ## Comment acheter

                    - Commandez dans [notre cave](/), en livraison ou en retrait.
                    - Participez à une [vente limitée](/sales).
                    """,
                    "ko",
                    """
                    잘 아는 생산자의 와인을 들여오고, 귀한 와인은 **공정하게** 나눕니다.

                    ## 구매 방법

                    - [와인 목록](/)에서 주문하고 배송이나 픽업으로 받으세요.
                    - [한정 판매](/sales)에 참여하세요.
                    """);
    private static final Map<String, Object> GIFT_BOX =
            Map.ofEntries(
                    Map.entry("name", "Wooden gift box"),
                    Map.entry("nameFr", "Coffret cadeau en bois"),
                    Map.entry("nameKo", "원목 선물 상자"),
                    Map.entry("producer", "WineMall"),
                    Map.entry("type", "GOODS"),
                    Map.entry("country", "South Korea"),
                    Map.entry("price", 12_000),
                    Map.entry("initialStock", 200),
                    Map.entry("description", "A pine box with a sliding lid, for two bottles."),
                    Map.entry(
                            "descriptionFr",
                            "Un coffret en pin à glissière, pour deux bouteilles."),
                    Map.entry("descriptionKo", "와인 두 병이 들어가는 미닫이 뚜껑의 소나무 상자입니다."));
    private static final int RELEASE_BOTTLES = 6;
    private static final Duration RELEASE_LENGTH = Duration.ofDays(30);

    private final MallClient mall;
    private final String admin;
    private final SampleTranslation translation;
    private final Clock clock;
    private final PrintWriter out;

    public SampleShop(
            MallClient mall, String adminToken, Country country, Clock clock, PrintWriter out) {
        this.mall = mall.withRetries();
        this.admin = adminToken;
        this.translation = new SampleTranslation(country);
        this.clock = clock;
        this.out = out;
    }

    /// @throws UnexpectedResponseException if the shop rejects a request, or stays too busy for it
    public void fill() {
        // The shelf lists the newest products first, so the gift box comes after the wines.
        addProduct("gift-box", JsonMapper.shared().valueToTree(GIFT_BOX));
        var ids =
                SampleWine.all().stream()
                        .gather(Gatherers.mapConcurrent(CONCURRENCY, this::add))
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        out.printf("  %d sample wines added%n", ids.size());
        addDiscounts(new SampleDiscounts(ids, translation));
        var sales = mall.get("/api/sales?size=1", admin).expect(200).body();
        if (sales.get("content").isEmpty()) {
            release(Objects.requireNonNull(ids.get(RELEASE_WINE)));
        }
    }

    /// Publishes an About page, unless the shop already has pages.
    public void addAboutPage() {
        var settings = mall.get("/api/settings", admin).expect(200).body().get("settings");
        if (settings.at("/content/pages").isEmpty()) {
            var about =
                    Map.of(
                            "slug",
                            "about",
                            "title",
                            translation.text("about.title", ABOUT_TITLE),
                            "text",
                            translation.text("about.text", ABOUT_TEXT));
            var edit =
                    Map.of(
                            "basedOn",
                            settings.get("version"),
                            "value",
                            Map.of("pages", List.of(about)));
            mall.put("/api/settings/content", admin, edit).expect(200);
        }
    }

    /// Returns the ID of a sample wine, and adds the wine unless [#fill] already has.
    public String wineId(String key) {
        var wine = SampleWine.all().stream().filter(it -> it.key().equals(key)).findAny();
        return add(wine.orElseThrow()).getValue();
    }

    /// Returns the key of the wine with its id in the shop.
    private Map.Entry<String, String> add(SampleWine wine) {
        return Map.entry(wine.key(), addProduct(wine.key(), wine.product()));
    }

    private String addProduct(String key, JsonNode product) {
        return create("/api/products", translation.product(key, product), "cellar-" + key);
    }

    private void addDiscounts(SampleDiscounts discounts) {
        create("/api/discount-rules", discounts.caseDiscount(), "sample-case-discount");
        create("/api/mixed-cases", discounts.redCase(), "sample-red-case");
        create("/api/mixed-cases", discounts.sparklingCase(), "sample-sparkling-case");
        out.println("  a case discount and 2 mixed cases added");
    }

    private void release(String wine) {
        var now = clock.instant();
        var release =
                Map.of(
                        "name",
                        translation.find("release.name").orElse(RELEASE_NAME),
                        "productId",
                        wine,
                        "quantity",
                        RELEASE_BOTTLES,
                        "hasWaitlist",
                        true,
                        "story",
                        Map.of(
                                "text",
                                translation.text("release.story", RELEASE_STORY),
                                "picture",
                                uploadPicture()),
                        "startsAt",
                        now.toString(),
                        "endsAt",
                        now.plus(RELEASE_LENGTH).toString());
        create("/api/sales", release, "release-" + now);
        out.printf("  a release of %d bottles added%n", RELEASE_BOTTLES);
    }

    /// Returns the name that the shop has given to the picture.
    private String uploadPicture() {
        try (var file = SampleShop.class.getResourceAsStream(RELEASE_PICTURE)) {
            var picture = Objects.requireNonNull(file).readAllBytes();
            var response = mall.upload("/api/settings/pictures", admin, "image/png", picture);
            return response.expect(200).body().get("name").asString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String create(String path, Object body, String key) {
        var response = mall.post(path, admin, body, Map.of("Idempotency-Key", key));
        return response.expect(201).body().get("id").asString();
    }
}
