package com.winemall.wholeshop.compose;

import static com.winemall.wholeshop.Documents.blocks;
import static com.winemall.wholeshop.Documents.commandWith;
import static com.winemall.wholeshop.Documents.find;
import static com.winemall.wholeshop.Documents.inlineCode;
import static com.winemall.wholeshop.compose.ComposedMall.project;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.winemall.local.client.MallClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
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
    private static final String README = "../deploy/compose/README.md";
    private static final String DOMAIN = "shop.localhost";
    private static final int BOTTLES = 12;

    @TempDir private Path directory;
    private ServerClone server;

    @BeforeAll
    static void require_an_engine() {
        ComposedMall.assumeEngine();
    }

    @BeforeEach
    void prepare_a_server(TestInfo test) throws IOException {
        var reports = Files.createDirectories(Path.of("target/failsafe-reports"));
        var log = reports.resolve(test.getTestMethod().orElseThrow().getName() + ".log");
        server = new ServerClone(directory, log);
    }

    @AfterEach
    void remove_the_shop() throws IOException {
        server.close();
    }

    @Test
    void the_guide_installs_the_previous_release_updates_it_and_restores_its_backup()
            throws Exception {
        assumeTrue(
                Files.exists(ServerClone.PREVIOUS_RELEASE.resolve("built")),
                "the previous release is missing; .ci/full containers builds it");
        var previous = versionOf(ServerClone.PREVIOUS_RELEASE);
        var present = versionOf(project());
        var guide = Guide.read();

        var merchant = install(guide, previous);
        merchant.setUpShop();
        var wine = merchant.addWine(BOTTLES);
        var earlier = merchant.buy(wine);
        merchant.awaitStock(wine, BOTTLES - 1);
        var byHand = backupIn(server.run(guide.backup()));
        assertThat(server.run("ls backups").lines()).contains(byHand);

        server.publishPresent();
        var backup = backupIn(server.run(guide.update(present)));

        assertThat(backup).endsWith("-before-" + present);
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
        server.run(guide.restore(backup));

        assertShopRuns(previous);
        merchant.logIn();
        merchant.awaitStatus(earlier, "PREPARING");
        merchant.awaitStock(wine, BOTTLES - 1);
        assertThat(merchant.get(later).status()).isEqualTo(404);
        merchant.awaitResponse("/api/databases", it -> !it.findValues("lostAfter").isEmpty());
    }

    @Test
    void a_small_shop_starts_from_the_cloned_code_and_changes_to_separate_services()
            throws Exception {
        server.publishPresent();
        server.cloneRepository();
        server.useFreePorts();
        var editor = "cat >>.env <<END\n" + Guide.read().emailSettings() + "END\n";

        server.runInRoot("cd deploy/compose\n" + ofProject(inline("../images/build all-in-one")));
        server.runInRoot(withDomain(Readme.read().smallShop()).replace("nano .env", editor));

        assertShopRuns(versionOf(project()));
        var merchant = handOver();
        var wine = merchant.addWine(BOTTLES);
        merchant.awaitStock(wine, BOTTLES);

        server.run(commandWith("operations/operations.md", "small.yaml down"));

        merchant.awaitStock(wine, BOTTLES);
        var reset = commandWith("operations/runbook.md", "docker compose exec user-service");
        assertThat(server.run(reset.replace("ADDRESS", server.setting("WINEMALL_ADMIN_EMAIL"))))
                .contains("/reset?token=");
    }

    /// This needs the ports of the local mall, because the demo calls them.
    @Test
    void the_readme_starts_a_trial_in_which_the_demo_succeeds() throws IOException {
        server.publishPresent();
        server.cloneRepository();
        var readme = Readme.read();

        server.runInRoot(ofProject(readme.trial()));
        var demo = server.run(ofProject(readme.demo()));

        assertThat(demo).contains("All checks passed.");
    }

    private Merchant install(Guide guide, String version)
            throws IOException, GeneralSecurityException {
        server.publishPrevious(version);
        server.cloneRepository();
        server.useFreePorts();
        server.runInRoot(withDomain(guide.secrets()));
        server.addToEnv(guide.emailSettings());
        assertThat(server.setting("WINEMALL_TAG")).isEqualTo(version);
        server.run(guide.start());
        assertShopRuns(version);
        return handOver();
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
                docker compose -f small.yaml exec --no-TTY postgres psql --username=postgres --dbname=orders \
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
        var command =
                "docker inspect --format '%s' $(docker compose -f small.yaml ps --all --quiet %s)";
        return server.run(command.formatted(format, service)).lines().toList();
    }

    /// Returns a command that the guide gives within a sentence.
    private static String inline(String command) throws IOException {
        assertThat(inlineCode(GUIDE)).contains(command);
        return command;
    }

    private static String withDomain(String commands) {
        return commands.replace("shop.example", DOMAIN);
    }

    /// The clone has no jars, so the two scripts that need them are those of this project.
    private static String ofProject(String commands) {
        return commands.replaceAll(
                        "(deploy|\\.\\.)/images/build", "\"\\$PROJECT\"/deploy/images/build")
                .replace("../../mall", "\"$PROJECT\"/mall");
    }

    private static String backupIn(String output) {
        var names = find("copied all databases to (\\S+)", output);
        assertThat(names).as(output).hasSize(1);
        return names.getFirst();
    }

    private static String versionOf(Path project) {
        return ComposedMall.run(Map.of(), project.resolve("tools/version").toString()).strip();
    }

    /// The blocks of the guide. Those with the keys of payment providers need real accounts.
    private record Guide(
            String secrets, String email, String start, String backups, String updates) {

        static Guide read() throws IOException {
            var blocks =
                    blocks(GUIDE, "sh").stream()
                            .filter(it -> !it.startsWith("WINEMALL_PAYMENTS_"))
                            .toList();
            assertThat(blocks).as("the blocks that this test runs").hasSize(5);
            return new Guide(
                    blocks.get(0), blocks.get(1), blocks.get(2), blocks.get(3), blocks.get(4));
        }

        /// The email server does not exist, so the shop's emails wait.
        String emailSettings() {
            return withDomain(email).replace("=\n", "=email.invalid\n");
        }

        String backup() {
            return backups.lines().findFirst().orElseThrow();
        }

        String restore(String name) {
            return backups.substring(backup().length()).replaceFirst("\\d{4}-\\S+", name);
        }

        String update(String version) {
            return updates.replaceFirst("\\d+\\.\\d+\\.\\d+", version);
        }
    }

    private record Readme(String trial, String smallShop, String demo) {

        static Readme read() throws IOException {
            var blocks = blocks(README, "sh");
            assertThat(blocks).as("the blocks that this test runs").hasSize(3);
            return new Readme(blocks.get(0), blocks.get(1), blocks.get(2));
        }
    }
}
