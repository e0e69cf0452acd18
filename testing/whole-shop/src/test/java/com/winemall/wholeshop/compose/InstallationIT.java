package com.winemall.wholeshop.compose;

import static com.winemall.wholeshop.Documents.blockWith;
import static com.winemall.wholeshop.Documents.blocks;
import static com.winemall.wholeshop.Documents.find;
import static com.winemall.wholeshop.Documents.inlineCode;
import static com.winemall.wholeshop.compose.ComposedMall.project;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.winemall.local.client.MallClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/// Runs the commands of the installation guide and of the compose files' README on a Docker engine,
/// as they are written there. `.ci/full containers` builds the images and runs this test.
@Tag("by-name")
class InstallationIT {

    private static final String GUIDE = "operations/installation.md";
    private static final String BACKUPS = "operations/backups.md";
    private static final String UPGRADES = "operations/upgrades.md";
    private static final String README = "../deploy/compose/README.md";
    private static final String DOMAIN = "shop.localhost";
    private static final int BOTTLES = 12;
    private static final Duration ALERT_TIME = Duration.ofMinutes(6);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(3);
    private static final String RCLONE = "rclone/rclone:1.73.3";
    private static final String MAILPIT = "axllent/mailpit:v1.30.1";

    @TempDir private Path directory;
    private ShopServer server;

    @BeforeAll
    static void require_an_engine() {
        ComposedMall.assumeEngine();
    }

    @BeforeEach
    void prepare_a_server(TestInfo test) throws IOException {
        var reports = Files.createDirectories(Path.of("target/failsafe-reports"));
        var log = reports.resolve(test.getTestMethod().orElseThrow().getName() + ".log");
        server = new ShopServer(directory, log);
    }

    @AfterEach
    void remove_the_shop() throws IOException {
        server.close();
    }

    @Test
    void the_guide_installs_the_previous_release_updates_it_and_restores_the_time_before()
            throws Exception {
        assumeTrue(
                Files.exists(ShopServer.PREVIOUS_RELEASE.resolve("built")),
                "the previous release is missing; .ci/full containers builds it");
        var previous = versionOf(ShopServer.PREVIOUS_RELEASE);
        var present = versionOf(project());
        var guide = Guide.read();

        server.uploadPrevious(previous);
        var merchant = install(guide, previous);
        merchant.setUpShop();
        var wine = merchant.addWine(BOTTLES);
        var earlier = merchant.buy(wine);
        merchant.awaitStock(wine, BOTTLES - 1);
        server.uploadPresent();
        server.run("mv ../winemall-compose-" + present + ".tar.gz .");
        var undo = find("(\\./restore '.+')", server.run(guide.update(present))).getFirst();

        assertShopRuns(present);
        merchant.logIn();
        merchant.awaitStatus(earlier, "PREPARING");
        merchant.awaitStock(wine, BOTTLES - 1);

        merchant.save("invoices", Map.of("enabled", true, "retentionYears", 10));
        var later = merchant.buy(wine);

        assertThat(invoiceOf(later, merchant)).startsWith("%PDF-").contains("%%EOF");
        merchant.awaitStock(wine, BOTTLES - 2);
        assertShopRuns(present);

        assertNewerDataBlocksRollback(previous);
        assertThat(server.run(undo)).contains("stay as they were before the restore");

        assertShopRuns(previous);
        merchant.logIn();
        merchant.awaitStatus(earlier, "PREPARING");
        merchant.awaitStock(wine, BOTTLES - 1);
        assertThat(merchant.get(later).status()).isEqualTo(404);
        merchant.awaitResponse("/api/databases", it -> !it.findValues("lostAfter").isEmpty());
    }

    @Test
    void a_small_shop_starts_from_an_image_in_a_file_and_changes_to_separate_services()
            throws Exception {
        var guide = Guide.read();
        var version = versionOf(project());
        buildElsewhereAndLoad(guide, version);

        var merchant = install(guide, version);

        merchant.setUpShop();
        var wine = merchant.addWine(BOTTLES);
        RunbookCommands.runAll(server, merchant, idOf(merchant.buy(wine)));

        server.run(blockWith("operations/operations.md", "COMPOSE_FILE=compose.yaml"));

        // The runbook's commands have cancelled the order.
        merchant.awaitStock(wine, BOTTLES);
        RunbookCommands.runAll(server, merchant, idOf(merchant.buy(wine)));
    }

    @Test
    void paid_orders_survive_the_loss_of_the_server_in_the_copy_in_a_bucket() throws Exception {
        var guide = Guide.read();
        var merchant = install(guide);
        merchant.awaitResponse("/api/opening", it -> it.toString().contains("OFF_SITE_BACKUP"));
        server.startOutsideService(
                "s3", RCLONE, "serve s3 --addr=:9000 --auth-key=shop,secret /data");
        server.run("docker exec \"$COMPOSE_PROJECT_NAME-s3\" mkdir -p /data/shop");
        server.addToEnv(guide.bucketSettings());
        server.run(guide.start());
        merchant.setUpShop();
        var wine = merchant.addWine(BOTTLES);
        assertThat(server.run(guide.backup()))
                .contains("repo1: backup", "repo2: backup", "aes-256-cbc");
        merchant.awaitResponse(
                "/api/opening", it -> it.has("gaps") && !it.toString().contains("OFF_SITE_BACKUP"));

        var first = buyWhileTheBucketHangs(merchant, wine);
        server.run("docker compose restart postgres && " + guide.start());
        var second = merchant.buy(wine);
        merchant.awaitStock(wine, BOTTLES - 2);
        // This is the documented window, so the test must not wait for a signal instead.
        Thread.sleep(Duration.ofMinutes(1));
        assertShopRuns(versionOf(project()));
        server.run("docker compose kill");
        server.removeData();
        assertThat(server.run(guide.restoreLatest())).contains("ends all sessions");

        merchant.logIn();
        merchant.awaitStatus(first, "PREPARING");
        merchant.awaitStatus(second, "PREPARING");
        merchant.awaitStock(wine, BOTTLES - 2);
        merchant.awaitResponse("/api/databases", it -> !it.findValues("lostAfter").isEmpty());

        server.run("! " + guide.restoreTime().replace("2027", "2020"));
        server.run(guide.start());

        merchant.awaitStatus(second, "PREPARING");
    }

    @Test
    void stopped_backups_are_reported_and_a_dead_consumer_is_restarted() throws Exception {
        var guide = Guide.read();
        var merchant = install(guide);
        server.startOutsideService("email", MAILPIT, "");
        server.addToEnv(
                """
                WINEMALL_EMAIL_SMTP_HOST=email
                WINEMALL_EMAIL_SMTP_PORT=1025
                WINEMALL_EMAIL_SMTP_SECURITY=NONE
                WINEMALL_BACKUP_DELAYMAX=150s
                """);
        server.run("sed -i '/SMTP_\\(USERNAME\\|PASSWORD\\)/d' .env\n" + guide.start());
        merchant.setUpShop();
        var wine = merchant.addWine(BOTTLES);
        merchant.awaitResponse("/api/uptime", it -> it.path("status").asString("").equals("UP"));

        fenceTheStockConsumer();

        await().atMost(ALERT_TIME)
                .until(() ->
                        inspect("shop", "{{.RestartCount}} {{.State.Health.Status}}")
                                .contains("1 healthy"));
        merchant.buy(wine);

        server.run("docker compose stop backup");

        await().atMost(ALERT_TIME)
                .pollInterval(POLL_INTERVAL)
                .until(() -> emailsAbout("BackupStale") == 1);
        assertThat(new MallClient(server.gateway()).get("/api/uptime", null).status())
                .isEqualTo(503);

        server.run(guide.start());

        await().atMost(ALERT_TIME)
                .pollInterval(POLL_INTERVAL)
                .until(() -> emailsAbout("BackupStale") == 2);
        merchant.awaitResponse("/api/uptime", it -> it.path("status").asString("").equals("UP"));
    }

    /// `check` fails unless the current segment reaches the local repository.
    private String buyWhileTheBucketHangs(Merchant merchant, String wine) {
        server.run("docker pause \"$COMPOSE_PROJECT_NAME-s3\"");
        var order = merchant.buy(wine);
        server.run(
                """
                docker compose exec --no-TTY --env=ONLY_REPOSITORY=1 backup pgbackrest check
                docker compose exec --no-TTY --env=ONLY_REPOSITORY=1 backup pgbackrest check
                docker unpause "$COMPOSE_PROJECT_NAME-s3"
                docker compose exec --no-TTY backup backup now
                """);
        return order;
    }

    /// A second consumer with the same instance ID ends the first. It commits nothing.
    private void fenceTheStockConsumer() {
        server.run(
                """
                docker compose run --rm --no-deps --no-TTY --env=KAFKA_HEAP_OPTS=-Xmx96m \\
                  --entrypoint=/opt/kafka/bin/kafka-console-consumer.sh kafka --bootstrap-server kafka:9092 \\
                  --topic product.commands --group product-service.stock --timeout-ms 10000 \\
                  --command-property group.instance.id=product-service.stock \\
                  --command-property enable.auto.commit=false
                """);
    }

    private int emailsAbout(String alert) {
        var search =
                """
                printf 'GET /api/v1/search?query=to:%s+%s HTTP/1.0\\r\\n\\r\\n' |
                  docker compose exec --no-TTY postgres bash -c 'exec 3<>/dev/tcp/email/8025; cat >&3; cat <&3'
                """
                        .formatted(server.setting("WINEMALL_ADMIN_EMAIL"), alert);
        return Integer.parseInt(find("\"messages_count\":(\\d+)", server.run(search)).getFirst());
    }

    /// This needs the ports of the local mall, because the demo calls them.
    @Test
    void the_readme_starts_a_trial_in_which_the_demo_succeeds() throws IOException {
        server.uploadPresent();
        server.runInHome("tar -xpf winemall-compose-*.tar.gz");
        var readme = Readme.read();

        server.runInHome(ofProject(readme.trial()));
        var demo = server.run(ofProject(readme.demo()));

        assertThat(demo).contains("All checks passed.");
    }

    private Merchant install(Guide guide) throws IOException, GeneralSecurityException {
        server.uploadPresent();
        return install(guide, versionOf(project()));
    }

    private Merchant install(Guide guide, String version)
            throws IOException, GeneralSecurityException {
        server.useFreePorts();
        server.runInHome(withDomain(withVersion(guide.secrets(), version)));
        server.addToEnv(guide.emailSettings());
        server.run(guide.images() + guide.start());
        assertShopRuns(version);
        return handOver();
    }

    /// One engine stands for both machines, so the image is deleted before it is loaded.
    private void buildElsewhereAndLoad(Guide guide, String version) {
        var repository = "\"${WINEMALL_REPOSITORY:-localhost/winemall}\"";
        var build = withVersion(guide.build(), version).replace("localhost/winemall", repository);
        server.runInHome(
                """
                (cd "$PROJECT"
                %1$s)
                mv "$PROJECT"/target/{winemall-image.tar,winemall-compose-%2$s.tar.gz} .
                docker image rm %3$s/all-in-one:%2$s
                %4$s
                """
                        .formatted(build, version, repository, guide.load()));
    }

    private Merchant handOver() throws GeneralSecurityException {
        var merchant =
                new Merchant(
                        new MallClient(server.gateway()),
                        server.setting("WINEMALL_ADMIN_EMAIL"),
                        server.setting("WINEMALL_ADMIN_PASSWORD"));
        assertThat(server.getByHttps("/console", merchant.token())).contains("<html");
        return merchant;
    }

    private String invoiceOf(String order, Merchant merchant) {
        var issued =
                merchant.awaitResponse(order + "/invoices", it -> !it.path("invoices").isEmpty());
        var id = issued.at("/invoices/0/id").asString();
        return server.getByHttps("/api/invoices/" + id + "/pdf", merchant.token());
    }

    /// Plants a version guard, because not every release has one. Its query always finds a row.
    private void assertNewerDataBlocksRollback(String previous) throws IOException {
        server.run(
                """
                docker compose exec --no-TTY postgres psql --username=postgres --dbname=orders \
                  --command="insert into version_guard (migration, description, query)
                    values ('V1000__planted.sql', 'planted data', 'select')"
                """);

        var rollback = inline("./update VERSION").replace("VERSION", previous);
        var output = server.run("! " + rollback + " 2>&1");

        assertThat(output)
                .containsSubsequence(
                        "Version " + previous + " has not started",
                        "The database has data of a newer version",
                        "planted data");
        assertThat(inspect("shop", "{{.State.Status}}")).containsExactly("exited");
    }

    /// Docker starts a container again that has run out of memory, which would hide the fault.
    private void assertShopRuns(String version) {
        assertThat(inspect("shop", "{{.Config.Image}}"))
                .singleElement()
                .asString()
                .endsWith(":" + version);
        assertThat(inspect("shop", "{{.HostConfig.ReadonlyRootfs}} {{.HostConfig.Memory}}"))
                .singleElement()
                .asString()
                .matches("true [1-9]\\d+");
        assertThat(
                        inspect(
                                "",
                                "{{.Name}} {{.State.Status}} {{.RestartCount}} {{.State.OOMKilled}}"))
                .isNotEmpty()
                .allMatch(it -> it.endsWith(" running 0 false"));
    }

    /// @param service the service name; empty for all containers
    private List<String> inspect(String service, String format) {
        var command = "docker inspect --format '%s' $(docker compose ps --all --quiet %s)";
        return server.run(command.formatted(format, service)).lines().toList();
    }

    /// Returns a command that the upgrade guide gives within a sentence.
    private static String inline(String command) throws IOException {
        assertThat(inlineCode(UPGRADES)).contains(command);
        return command;
    }

    private static String withDomain(String commands) {
        return commands.replace("shop.example", DOMAIN);
    }

    private static String withVersion(String commands, String version) {
        return commands.replaceAll("\\d+\\.\\d+\\.\\d+", version);
    }

    /// The bundle stands for a clone's `deploy/compose`. The other scripts are this project's.
    private static String ofProject(String commands) {
        return commands.replace("deploy/compose", "winemall-compose")
                .replace("deploy/images/build", "\"$PROJECT\"/deploy/images/build")
                .replace("../../mall", "\"$PROJECT\"/mall");
    }

    private static String idOf(String orderPath) {
        return orderPath.substring(orderPath.lastIndexOf('/') + 1);
    }

    private static String versionOf(Path project) {
        return ComposedMall.run(Map.of(), project.resolve("tools/version").toString()).strip();
    }

    /// The blocks of the guides to installation, backups and upgrades, except those that need a
    /// cluster.
    private record Guide(
            String secrets,
            String email,
            String images,
            String start,
            String build,
            String load,
            String bucket,
            String backup,
            String restoreLatest,
            String restoreTime,
            String updates) {

        static Guide read() throws IOException {
            var blocks =
                    Stream.of(blocks(GUIDE, "sh"), blocks(BACKUPS, "sh"), blocks(UPGRADES, "sh"))
                            .flatMap(List::stream)
                            .filter(it -> !it.contains("kubectl "))
                            .toList();
            assertThat(blocks).as("the blocks that this test runs").hasSize(11);
            var it = blocks.iterator();
            return new Guide(
                    it.next(), it.next(), it.next(), it.next(), it.next(), it.next(), it.next(),
                    it.next(), it.next(), it.next(), it.next());
        }

        /// The email server does not exist, so the shop's emails wait.
        String emailSettings() {
            return withDomain(email).replace("=\n", "=email.invalid\n");
        }

        String bucketSettings() {
            return bucket.replaceFirst("s3\\.\\S+", "http://s3:9000")
                    .replace("SECRETKEY=", "SECRETKEY=secret")
                    .replace("=\n", "=shop\n");
        }

        String update(String version) {
            return withVersion(updates, version);
        }
    }

    private record Readme(String trial, String demo) {

        static Readme read() throws IOException {
            var blocks = blocks(README, "sh");
            assertThat(blocks).as("the blocks that this test runs").hasSize(2);
            return new Readme(blocks.get(0), blocks.get(1));
        }
    }
}
