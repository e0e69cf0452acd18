package com.winemall.wholeshop.compose;

import static com.winemall.wholeshop.compose.ComposedMall.project;

import com.winemall.embedded.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;

/// An operator's server, which has the Compose bundle but no source, and a shell on it. It has a
/// directory and a project name of its own, so no command reaches a developer's `.env`, volumes or
/// backups.
final class ShopServer implements AutoCloseable {

    /// `testing/release/build-previous` puts it there.
    static final Path PREVIOUS_RELEASE = project().resolve("target/previous-release");

    private static final String PRELUDE =
            """
            unset WINEMALL_ENV_FILE WINEMALL_BACKUP_DIRECTORY WINEMALL_TAG COMPOSE_FILE COMPOSE_PROFILES
            cd "$1"
            """;

    private final Path home;
    private final Path log;
    private final Map<String, String> environment = new HashMap<>();
    private int gatewayPort = 8080;
    private int httpsPort = 443;

    /// @param log the destination of the container logs, written at the end
    ShopServer(Path home, Path log) {
        this.home = home;
        this.log = log;
        environment.put("COMPOSE_PROJECT_NAME", "winemall-documents");
        environment.put("PROJECT", project().toString());
        environment.put("PREVIOUS_RELEASE", PREVIOUS_RELEASE.toString());
        // A second Maven would replace the jars with which this test runs.
        environment.put("WINEMALL_JARS", "built");
        removeContainersAndVolumes();
    }

    /// Puts a bundle with the files of the previous release into the home directory.
    void uploadPrevious(String version) {
        runInHome(
                """
                tar -czf winemall-compose-%s.tar.gz -C "$PREVIOUS_RELEASE/deploy" \\
                  --transform=s/^compose/winemall-compose/ compose
                """
                        .formatted(version));
    }

    /// Puts the present bundle into the home directory.
    void uploadPresent() {
        runInHome("cp \"$(\"$PROJECT\"/deploy/compose/make-bundle)\" .");
    }

    /// Ports 80 and 443 would be open to the network, and may be taken.
    void useFreePorts() {
        gatewayPort = FreePorts.next();
        httpsPort = FreePorts.next();
        environment.put("WINEMALL_GATEWAY_AT", "127.0.0.1:" + gatewayPort);
        environment.put("WINEMALL_HTTP_AT", "127.0.0.1:" + FreePorts.next());
        environment.put("WINEMALL_HTTPS_AT", "127.0.0.1:" + httpsPort);
    }

    /// Runs commands in the home directory, and fails the test at the first one that fails.
    String runInHome(String commands) {
        return bash(home, commands);
    }

    /// Like [#runInHome], in the shop's directory.
    String run(String commands) {
        return bash(envFile().getParent(), commands);
    }

    void addToEnv(String lines) throws IOException {
        Files.writeString(envFile(), lines, StandardOpenOption.APPEND);
    }

    /// Returns the value of a variable in `.env`.
    String setting(String name) {
        return run("sed -n 's/^" + name + "=//p' .env").strip();
    }

    /// Starts a container that stands for an outside service, under this host name. Compose does
    /// not know it, so it outlives the shop's containers and volumes.
    void startOutsideService(String host, String image, String arguments) {
        run(
                """
                docker run --detach --name="$COMPOSE_PROJECT_NAME-%1$s" --label="$COMPOSE_PROJECT_NAME" \\
                  --network="$COMPOSE_PROJECT_NAME"_mall --network-alias=%1$s %2$s %3$s
                """
                        .formatted(host, image, arguments));
    }

    /// Leaves only the bundle's files and `.env`. The backups belong to PostgreSQL's user, so only
    /// a container can delete them.
    void removeData() {
        run(
                """
                docker compose down
                docker compose run --rm --no-deps --no-TTY --user=root --entrypoint=rm --volume="$PWD:/compose" redis -rf /compose/backups
                docker compose down --volumes
                """);
    }

    URI gateway() {
        return URI.create("http://127.0.0.1:" + gatewayPort);
    }

    /// Calls the shop through Caddy. For a name under `localhost`, Caddy signs the certificate with
    /// an authority of its own, which is the only one that this call trusts.
    String getByHttps(String path, String token) {
        return run(
                """
                docker compose exec --no-TTY https cat /data/caddy/pki/authorities/local/root.crt >root.crt
                curl --silent --show-error --fail --noproxy '*' --cacert root.crt --connect-to ::127.0.0.1:%d \
                  --header 'Authorization: Bearer %s' '%s%s'
                """
                        .formatted(httpsPort, token, setting("WINEMALL_SHOP_URL"), path));
    }

    @Override
    public void close() throws IOException {
        try {
            var logs = "docker compose --project-name \"$COMPOSE_PROJECT_NAME\" logs --no-color";
            Files.writeString(log, runInHome(logs));
            if (Files.exists(envFile())) {
                removeData();
            }
        } finally {
            removeContainersAndVolumes();
        }
    }

    private void removeContainersAndVolumes() {
        runInHome(
                """
                docker ps --all --quiet --filter="label=$COMPOSE_PROJECT_NAME" | xargs --no-run-if-empty docker rm --force --volumes
                docker compose --project-name "$COMPOSE_PROJECT_NAME" down --volumes
                """);
    }

    private Path envFile() {
        return home.resolve("winemall-compose/.env");
    }

    /// The documents' `up --wait` has no time limit of its own.
    private String bash(Path directory, String commands) {
        return ComposedMall.run(
                environment,
                "timeout",
                "20m",
                "bash",
                "-euo",
                "pipefail",
                "-c",
                PRELUDE + commands,
                "bash",
                directory.toString());
    }
}
