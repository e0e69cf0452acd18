package com.winemall.wholeshop;

import static com.winemall.wholeshop.MallExtension.OUT;
import static com.winemall.wholeshop.MallExtension.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.winemall.local.client.Customer;
import com.winemall.local.client.MallClient;
import com.winemall.local.command.ComponentStarter;
import com.winemall.local.components.ComponentStopper;
import com.winemall.local.components.Components;
import com.winemall.local.components.MallHome;
import com.winemall.local.components.Settings;
import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import com.winemall.wholeshop.UnfinishedWork.Continuation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import tools.jackson.databind.json.JsonMapper;

/// Each release of `testing/release/stored-formats` fills a local mall, and the present build
/// starts on its data. `.ci/full formats` builds those releases and runs this test.
@Tag("nightly")
@Tag("formats")
class StoredFormatsIT {

    private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();
    private static final Path DIRECTORY = Path.of("target/killed-mall").toAbsolutePath();

    /// No unpaid order expires during the test.
    private static final String PAYMENT_WINDOW = "--payment-window=1h";

    private static final Map<String, List<String>> NEW_SCHEMAS = new HashMap<>();

    private final LocalDate today = LocalDate.now(ZoneOffset.UTC);
    private final String period =
            "?from=%s&until=%s".formatted(today.minusDays(1), today.plusDays(1));
    private final SoftAssertions softly = new SoftAssertions();

    private MallScript mall;
    private Path keptLogs;
    private ShopCalls shop;

    @BeforeAll
    static void install_this_version() throws IOException {
        var home = new MallHome(PROJECT, DIRECTORY);
        home.deleteData();
        var components = new Components(home, Settings.DEFAULT.withOneProcess(true), false);
        MallExtension.assumeFreePorts(components);
        try {
            new ComponentStarter(home, OUT).start(components.beforeServices());
            assertThat(
                            Components.scalable().parallelStream()
                                    .map(it ->
                                            components.migrate(
                                                    it, "--winemall.conversion-confirmed=false")))
                    .containsOnly(0);
            for (var database : MallDatabases.ALL) {
                NEW_SCHEMAS.put(database, MallDatabases.schemaOf(database));
            }
        } finally {
            ComponentStopper.stopAll(components);
        }
    }

    @AfterEach
    void stop_the_mall() throws IOException {
        if (mall != null) {
            stop("last");
        }
    }

    @ParameterizedTest(name = "{1}")
    @CsvFileSource(files = "../release/stored-formats", delimiter = ' ')
    void this_version_opens_the_data_of_a_release(String commit, String version) throws Exception {
        start(commit, version);
        Map<String, Continuation> continuations;
        ShopSnapshot before;
        try (var _ =
                new RenamingProxy(version.startsWith("1.") ? Format1Names::at : _ -> List.of())) {
            continuations = fill();
            awaitQuiet();
            before = ShopSnapshot.of(shop, period);
        }
        stop("before-upgrade");

        mall = mall.runByThisBuild(PROJECT);
        mall.up(PAYMENT_WINDOW, "--limits=wide");
        shop.logIn();

        OUT.printf("comparing %d values of version %s%n", before.size(), version);
        check("values", () -> assertThat(before.lossesIn(ShopSnapshot.of(shop, period))).isEmpty());
        check("schemas", this::assertSchemasAreNew);
        check("reads", this::assertAllIsReadable);
        check("audit after the upgrade", this::assertAuditPasses);
        continuations.forEach(this::check);
        check("audit at the end", this::assertAuditPasses);
        softly.assertThat(shop.list("/api/dead-letters")).as("dead letters").isEmpty();
        softly.assertThat(loggedErrors()).as("logged errors").isEmpty();
        softly.assertAll();
    }

    private void start(String commit, String version) throws IOException {
        var release = PROJECT.resolve("target/releases/" + commit);
        assumeTrue(Files.exists(release.resolve("built")), "Run .ci/full formats");
        keptLogs = DIRECTORY.resolve("logs/" + version);
        MallHome.deleteRecursively(keptLogs);
        mall = MallScript.of(release);
        MallHome.deleteRecursively(mall.directory());
        mall.up(PAYMENT_WINDOW, "--limits=wide", "--port=" + RenamingProxy.SHOP_PORT);
    }

    private void stop(String stage) throws IOException {
        mall.run("down");
        Files.move(home().logs(), Files.createDirectories(keptLogs).resolve(stage));
    }

    private MallHome home() {
        return new MallHome(mall.checkout(), mall.directory());
    }

    /// Adds to the sample wines, sale and orders, which a new mall has already.
    private Map<String, Continuation> fill() throws IOException, GeneralSecurityException {
        mall.run("customers", "20");
        var customers = JsonMapper.shared().readValue(home().customers(), Customer[].class);
        shop =
                new ShopCalls(
                        new MallClient(Ports.STANDARD.address(Port.GATEWAY)), List.of(customers));
        var stored = new StoredWork(shop);
        var unfinished = new UnfinishedWork(shop);
        Map<String, Continuation> continuations = new LinkedHashMap<>();
        continuations.put("regular customer", stored.regularCustomer());
        continuations.put("two-factor login", stored.twoFactorLogin());
        continuations.put("guest", stored.guestOrder());
        continuations.put("backorder", stored.backorderOfPicturedWine());
        continuations.put("discount code", stored.usedDiscountCode());
        continuations.put("unpaid orders", unfinished.unpaidOrders());
        continuations.put("half refunded order", unfinished.halfRefundedOrder());
        continuations.put("box", unfinished.box());
        continuations.put("half paid transfer", unfinished.halfPaidTransfer());
        continuations.put("waitlist", unfinished.releaseWithWaitlist());
        continuations.put("API key", unfinished.apiKey());
        mall.run("demo", "pickup");
        continuations.put("ballot", stored.drawnBallot(PROJECT));
        return continuations;
    }

    private void awaitQuiet() {
        for (var order : shop.list("/api/orders?scope=all")) {
            var invoices = "/api/orders/" + order.get("id").asString() + "/invoices";
            shop.await(invoices, it -> !it.get("pending").asBoolean());
        }
        assertAuditPasses();
    }

    /// Each start takes minutes, so a run reports all checks that fail.
    private void check(String name, Continuation check) {
        softly.assertThatCode(check::finish).as(name).doesNotThrowAnyException();
    }

    private void assertAuditPasses() {
        eventually().untilAsserted(() -> assertThat(shop.brokenRules()).isEmpty());
    }

    private void assertSchemasAreNew() throws IOException {
        for (var database : MallDatabases.ALL) {
            softly.assertThat(MallDatabases.schemaOf(database))
                    .as("schema of %s", database)
                    .containsExactlyElementsOf(NEW_SCHEMAS.get(database));
        }
    }

    /// The links of emails need a token. Not each operation applies to each resource.
    private void assertAllIsReadable() throws IOException {
        var customer = shop.client().login(StoredWork.EMAIL, StoredWork.PASSWORD);
        var crawler = new ApiCrawler(shop, customer);
        var lists = crawler.readLists(period);
        var resources = crawler.readResources();
        OUT.printf("read %d lists, and %d views of resources%n", lists.size(), resources.size());
        softly.assertThat(lists)
                .filteredOn(it -> it.status() >= 400 && !it.hasCode("INVALID_LINK"))
                .isEmpty();
        softly.assertThat(resources).filteredOn(it -> it.status() >= 500).isEmpty();
    }

    /// A service that has only checked its database reports that as a failed start.
    private List<String> loggedErrors() throws IOException {
        List<String> errors = new ArrayList<>();
        try (var logs =
                Files.newDirectoryStream(home().logs(), "*{service,orchestrator,gateway}.log")) {
            for (var log : logs) {
                Files.readAllLines(log).stream()
                        .filter(it ->
                                it.matches("\\S+ ERROR .*") && !it.contains("FailureAnalysis"))
                        .forEach(errors::add);
            }
        }
        return errors;
    }
}
