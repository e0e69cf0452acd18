package com.winemall.wholeshop;

import static com.winemall.wholeshop.MallExtension.OUT;
import static com.winemall.wholeshop.MallExtension.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.microsoft.playwright.Page;
import com.winemall.browser.Chromium;
import com.winemall.local.client.CustomerFactory;
import com.winemall.local.client.MallClient;
import com.winemall.local.command.CommandFailedException;
import com.winemall.local.components.Component;
import com.winemall.local.ports.Ports;
import com.winemall.wholeshop.GeneratedClient.UnknownFields;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The previous release is stopped while customers order, and the present build finishes its work.
/// The two versions refuse to run beside each other.
@Tag("nightly")
@Tag("update")
@ExtendWith(Chromium.class)
class UpdateIT {

    private static final int ORDERS_PER_SECOND = 3;
    private static final int STEADY_CUSTOMERS = 50;
    private static final String STILL_RUNNING = "An earlier version is still running";
    private static final String NEWER_DATA = "The database has data of a newer version";

    @TempDir private Path directory;
    @AutoClose private final TwoVersions mall = new TwoVersions();
    @AutoClose private ReverseProxy loadBalancer;
    @AutoClose private SteadyOrders orders;

    private final MallClient client = new MallClient(ReverseProxy.PLAIN_ADDRESS);
    private ShopCalls shop;

    @Test
    void what_the_previous_release_has_started_ends_correctly(Page page) throws Exception {
        loadBalancer = ReverseProxy.loadBalancer(directory);
        mall.startPrevious();
        shop = new ShopCalls(client);
        var work = new UnfinishedWork(shop);
        var continuations =
                new ArrayList<>(
                        List.of(
                                work.unpaidOrders(),
                                work.halfRefundedOrder(),
                                work.box(),
                                work.halfPaidTransfer(),
                                work.releaseWithWaitlist(),
                                work.login(),
                                work.apiKey(),
                                work.openPageWithPasskey(page)));
        beginOrders();

        assertRefused(mall.present("coupon-service"), STILL_RUNNING);
        assertShopWorks("the new version was refused");
        var isUpgraded = new AtomicBoolean();
        continuations.add(work.webhookThatFailsWhile(() -> !isUpgraded.get()));
        continuations.add(work.ballotWithEntries());
        continuations.add(work.runningDeadline());
        continuations.add(work.runningImport());
        orders.end();

        mall.upgrade();
        isUpgraded.set(true);
        shop.logIn();

        for (var continuation : continuations) {
            continuation.finish();
        }
        new GeneratedClient(
                        TwoVersions.previousDescription(),
                        directory.resolve("client"),
                        ReverseProxy.PLAIN_ADDRESS)
                .assertOrdersAndLists(shop.offers(), shop.newCustomer(), UnknownFields.IGNORE);
        assertShopWorks("all that was begun has ended");

        OUT.println(orders.summary());
        assertThat(orders.failed()).isEmpty();
        eventually()
                .untilAsserted(() ->
                        assertThat(Set.copyOf(orders.statuses().values()))
                                .containsOnly("NOTPAYED", "PREPARING"));
        assertThat(orders.statuses().keySet()).isEqualTo(orders.placed().keySet());
        assertRefused(mall.previous("coupon-service"), NEWER_DATA);
        assertThat(mall.loggedErrors())
                .allMatch(line -> line.contains(STILL_RUNNING) || line.contains(NEWER_DATA));
    }

    private void beginOrders() {
        var wine = shop.offers().wine("Steady", 1_000_000);
        var customers = new CustomerFactory(Ports.STANDARD, shop.admin()).create(STEADY_CUSTOMERS);
        orders = SteadyOrders.begin(client, customers, wine, ORDERS_PER_SECOND);
    }

    /// A customer and a clerk use all services, whichever versions these have now.
    private void assertShopWorks(String stage) {
        OUT.println(stage);
        shop.logIn();
        var offers = shop.offers();
        var customer = shop.newCustomer();
        var release = offers.release("Stage", offers.wine("Stage", 1), 1);
        var won = shop.pay(customer, shop.orderOf(shop.enter(release, customer).expect(201)));
        var rejection = shop.enter(release, shop.newCustomer()).expect(409).body();
        assertThat(rejection.get("code").asString()).as(stage).isEqualTo("SOLD_OUT");
        shop.post(won + "/cancellation", Map.of("reason", "The bottle broke.")).expect(202);
        shop.awaitRefunds(won, 1);

        var coupon = offers.claim(offers.campaign(stage, 1), customer);
        var more = Map.of("promoCode", coupon, "fulfilment", ShopCalls.DELIVERY);
        var sent = shop.pay(customer, shop.order(customer, offers.wine("Stage", 1), 1, more));
        shop.ship(sent);
        shop.awaitEmail(customer, ShopCalls.TRACKING_NUMBER);
        assertThat(shop.get(sent + "/timeline")).as(stage).isNotEmpty();

        eventually().untilAsserted(() -> assertThat(shop.brokenRules()).as(stage).isEmpty());
        assertThat(shop.get("/api/dead-letters").get("content")).as(stage).isEmpty();
        assertThat(orders.failed()).as(stage).isEmpty();
    }

    private void assertRefused(Component instance, String reason) {
        assertThatThrownBy(() -> mall.start(instance)).isInstanceOf(CommandFailedException.class);
        eventually()
                .untilAsserted(() ->
                        assertThat(mall.loggedErrors()).anyMatch(line -> line.contains(reason)));
    }
}
