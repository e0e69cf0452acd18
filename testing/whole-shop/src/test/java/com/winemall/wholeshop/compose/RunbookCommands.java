package com.winemall.wholeshop.compose;

import static com.winemall.wholeshop.Documents.blockWith;
import static com.winemall.wholeshop.Documents.blocks;
import static com.winemall.wholeshop.Documents.find;
import static com.winemall.wholeshop.Documents.inlineCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;

/// Runs the runbook's commands on a live shop under Compose, as they are written there.
final class RunbookCommands {

    private static final String RUNBOOK = "operations/runbook.md";
    private static final String COMPOSE_SETUP = "container()";
    private static final String COMMON_SETUP = "login()";

    /// Tells a command within a sentence from other code, such as the name of a metric.
    private static final Pattern INLINE_COMMAND =
            Pattern.compile(
                    "(ask|post|sql|logs|restart|health|metrics|probe|curl|psql|docker|kubectl|helm) .+|\\./.+");

    /// Parts of the commands that do not run here, each with the reason.
    private static final Map<String, String> EXCLUDED =
            Map.of(
                    "kubectl ", "needs a cluster; OwnServersOnClusterIT runs the Kubernetes setup",
                    "helm ", "needs a cluster",
                    "./restore", "InstallationIT restores with the installation guide's commands",
                    " prune", "would delete images and caches of other projects on this engine",
                    "create database", "Compose creates its databases with a supported locale",
                    "delete from two_factor", "DocumentedCommandsIT checks it without running it");

    /// The first entry whose pattern occurs in a command applies. A command without one fails.
    private static final List<Expectation> EXPECTATIONS =
            List.of(
                    // A misspelt path would get 404, too, so DocumentsTest checks the paths.
                    new Expectation("^(ask|post) .*<(email )?id>", "HTTP 404"),
                    // A paid order's saga has ended, so it rejects every action.
                    new Expectation("^(ask|post) .*sagas/<order id>/", "HTTP (20.|409)"),
                    new Expectation("^(ask|post) ", "HTTP 20."),
                    new Expectation("^probe ", "(?m)^[\\[{](?!.*\"status\":[45])"),
                    new Expectation("^health ", "(?s)(\"status\":\"UP\".*?){7}"),
                    new Expectation("^metrics ", "(?m)^order-service \\w+.* \\S+$"),
                    new Expectation("^status|^restart ", "postgres"),
                    new Expectation("^logs ", "INFO"),
                    new Expectation("^sql .*\"select ", "\\(\\d+ rows?\\)"),
                    new Expectation("^sql .*\"update ", "UPDATE \\d+"),
                    new Expectation("pgbackrest info", "status: ok"),
                    new Expectation(" df", "(?i)size"),
                    // These report a failure by their exit code.
                    new Expectation(
                            "^docker compose (logs|up) |pgbackrest check|backup now|rm -rf", ""));

    /// Prints the status of each request past any pipe, and merges both streams into the output.
    private static final String WITH_STATUSES =
            """
            exec 2>&1
            curl() { command curl --write-out '%{stderr}\\nHTTP %{http_code}\\n' "$@"; }
            """;

    private final ShopServer server;
    private final Merchant merchant;
    private final String orderId;
    private final String setup;
    private String token = "";

    private RunbookCommands(ShopServer server, Merchant merchant, String orderId)
            throws IOException {
        this.server = server;
        this.merchant = merchant;
        this.orderId = orderId;
        this.setup =
                "export no_proxy=127.0.0.1\n"
                        + blockWith(RUNBOOK, COMPOSE_SETUP)
                                .replace("http://127.0.0.1:8080", server.gateway().toString())
                        + blockWith(RUNBOOK, COMMON_SETUP);
    }

    /// The commands take effect: they cancel the order, rotate the signing key and restart
    /// order-service. The merchant ends up logged in, with a new password and second factor.
    ///
    /// @param orderId a paid order that is in the present container's log
    static void runAll(ShopServer server, Merchant merchant, String orderId) {
        try {
            new RunbookCommands(server, merchant, orderId).runInOrder(commands());
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private void runInOrder(List<String> commands) throws GeneralSecurityException {
        var rotation = take(commands, "update signing_key");
        var restart = take(commands, "restart <service>");
        var recovery = take(commands, "recover_administrator");

        var login = "login <<'END'\n%s\nEND\necho \"$token\"";
        token = server.run(setup + login.formatted(merchant.typedCredentials())).strip();
        // The requests come first, because the token expires.
        commands.stream().filter(RunbookCommands::needsToken).forEach(this::check);
        commands.stream().filter(it -> !needsToken(it)).forEach(this::check);

        check(rotation);
        await("a new signing key")
                .atMost(Duration.ofMinutes(1))
                .until(
                        () -> run("sql users 'select 1 from signing_key where retired_at is null'"),
                        it -> it.contains("(1 row)"));
        check(restart);
        recover(recovery);
    }

    private void recover(String command) throws GeneralSecurityException {
        var linkTokens = find("/reset\\?token=(\\w+)", run(command));
        assertThat(linkTokens).hasSize(1);

        merchant.recover(linkTokens.getFirst());

        merchant.get("/api/staff").expect(200);
        assertThat(run("logs user-service")).contains("administrator recovered");
        assertThat(run("docker compose logs postgres")).contains("recovery link created");
    }

    private void check(String command) {
        var expectation =
                EXPECTATIONS.stream()
                        .filter(it -> Pattern.compile(it.command()).matcher(command).find())
                        .findFirst()
                        .orElseThrow(
                                () -> new AssertionError("Neither run nor excluded: " + command));
        assertThat(run(command)).as(command).containsPattern(expectation.output());
    }

    private String run(String command) {
        var filledIn =
                command.replace("<order id>", orderId)
                        .replace("<service>", "order-service")
                        .replace("<email address>", merchant.email())
                        .replaceAll("<(email )?id>", UUID.randomUUID().toString());
        return server.run(setup + WITH_STATUSES + "token=" + token + "\n" + filledIn);
    }

    /// Returns each line of the blocks other than JSON, and the commands within sentences.
    private static List<String> commands() throws IOException {
        var commands = new ArrayList<String>();
        blocks(RUNBOOK, "(?!json)\\w+").stream()
                .filter(it -> !it.contains(COMPOSE_SETUP) && !it.contains(COMMON_SETUP))
                .filter(it -> !it.contains("kubectl port-forward"))
                .flatMap(String::lines)
                .forEach(line -> commands.add(line.replaceFirst(" +# .*", "")));
        inlineCode(RUNBOOK).stream()
                .filter(INLINE_COMMAND.asMatchPredicate())
                .forEach(commands::add);
        commands.removeIf(it -> EXCLUDED.keySet().stream().anyMatch(it::contains));
        return new ArrayList<>(commands.stream().distinct().toList());
    }

    /// Removes the one command that contains the text, and returns it.
    private static String take(List<String> commands, String text) {
        var matches = commands.stream().filter(it -> it.contains(text)).toList();
        assertThat(matches).as("commands with '%s'", text).hasSize(1);
        commands.removeAll(matches);
        return matches.getFirst();
    }

    private static boolean needsToken(String command) {
        return command.matches("(ask|post|probe) .*");
    }

    /// Both components are regular expressions.
    private record Expectation(String command, String output) {}
}
