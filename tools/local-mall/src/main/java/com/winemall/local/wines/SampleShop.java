package com.winemall.local.wines;

import com.winemall.local.client.MallClient;
import com.winemall.local.client.UnexpectedAnswer;
import java.io.PrintWriter;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/// Gives a new mall its wines, and a release in which a newcomer can take part. Each step can be
/// repeated after a failure.
public final class SampleShop {

    private static final int WINES_AT_ONCE = 4;
    private static final String RELEASE_NAME = "Sassicaia 2019: the first release";
    private static final String RELEASE_WINE = "sassicaia-2019";
    private static final int RELEASE_BOTTLES = 6;
    private static final Duration RELEASE_LENGTH = Duration.ofDays(30);

    private final MallClient mall;
    private final String admin;
    private final Clock clock;
    private final PrintWriter out;

    public SampleShop(MallClient mall, String adminToken, Clock clock, PrintWriter out) {
        this.mall = mall.patient();
        this.admin = adminToken;
        this.clock = clock;
        this.out = out;
    }

    /// @throws UnexpectedAnswer if the shop refuses a request, or stays too busy for it
    public void fill() {
        var ids =
                SampleWine.all().stream()
                        .gather(Gatherers.mapConcurrent(WINES_AT_ONCE, this::add))
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        out.printf("  %d sample wines added%n", ids.size());
        var sales = mall.get("/api/events?size=1", admin).expect(200).body();
        if (sales.get("content").isEmpty()) {
            release(Objects.requireNonNull(ids.get(RELEASE_WINE)));
        }
    }

    /// Returns the key of the wine with its id in the shop.
    private Map.Entry<String, String> add(SampleWine wine) {
        return Map.entry(
                wine.key(), create("/api/products", wine.product(), "cellar-" + wine.key()));
    }

    private void release(String wine) {
        var now = clock.instant();
        var release =
                Map.of(
                        "name",
                        RELEASE_NAME,
                        "productId",
                        wine,
                        "quantity",
                        RELEASE_BOTTLES,
                        "waitingLine",
                        true,
                        "startsAt",
                        now.toString(),
                        "endsAt",
                        now.plus(RELEASE_LENGTH).toString());
        create("/api/events", release, "release-" + now);
        out.printf("  a release of %d bottles added%n", RELEASE_BOTTLES);
    }

    private String create(String path, Object body, String key) {
        var answer = mall.post(path, admin, body, Map.of("Idempotency-Key", key));
        return answer.expect(201).body().get("id").asString();
    }
}
