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

/// An operator's Git clone with the compose files, and a shell in it. It has a directory and a
/// project name of its own, so no command reaches a developer's `.env`, volumes or backups.
final class ServerClone implements AutoCloseable {

    /// `testing/release/build-previous` puts it there.
    static final Path PREVIOUS_RELEASE = project().resolve("target/previous-release");

    private static final String PRELUDE =
            """
            unset WINEMALL_ENV_FILE WINEMALL_BACKUP_DIRECTORY WINEMALL_TAG COMPOSE_FILE COMPOSE_PROFILES
            cd "$1"
            """;

    private final Path origin;
    private final Path clone;
    private final Path log;
    private final Map<String, String> environment = new HashMap<>();
    private int gatewayPort = 8080;
    private int httpsPort = 443;

    /// @param log the destination of the container logs, written at the end
    ServerClone(Path directory, Path log) {
        this.origin = directory.resolve("origin");
        this.clone = directory.resolve("clone");
        this.log = log;
        environment.put("COMPOSE_PROJECT_NAME", "winemall-documents");
        environment.put("PROJECT", project().toString());
        environment.put("PREVIOUS_RELEASE", PREVIOUS_RELEASE.toString());
        // A second Maven would replace the jars with which this test runs.
        environment.put("WINEMALL_JARS", "built");
        bash(directory, "git init --quiet --initial-branch=main origin");
        removeContainersAndVolumes();
    }

    /// Adds the files of the previous release to the repository that is cloned.
    void publishPrevious(String version) {
        bash(origin, "tar -c -C \"$PREVIOUS_RELEASE\" deploy/compose deploy/images | tar -x");
        commit();
        bash(origin, "git tag --no-sign v" + version);
    }

    /// Adds the present files. These are only the ones that Git tracks, which `.env` is not.
    void publishPresent() {
        bash(
                origin,
                """
                rm -rf deploy
                git -C "$PROJECT" ls-files deploy/compose deploy/images | tar -c -C "$PROJECT" -T - | tar -x
                """);
        commit();
    }

    void cloneRepository() {
        bash(clone.getParent(), "git clone --quiet origin clone");
    }

    /// Ports 80 and 443 would be open to the network, and may be taken.
    void useFreePorts() {
        gatewayPort = FreePorts.next();
        httpsPort = FreePorts.next();
        environment.put("WINEMALL_GATEWAY_AT", "127.0.0.1:" + gatewayPort);
        environment.put("WINEMALL_HTTP_AT", "127.0.0.1:" + FreePorts.next());
        environment.put("WINEMALL_HTTPS_AT", "127.0.0.1:" + httpsPort);
    }

    /// Runs commands in the root of the clone, and fails the test at the first one that fails.
    String runInRoot(String commands) {
        return bash(clone, commands);
    }

    /// Like [#runInRoot], in `deploy/compose`.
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

    /// Leaves only the clone and `.env`. The backups belong to PostgreSQL's user, so only a
    /// container can delete them.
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
            Files.writeString(log, bash(origin, logs));
            if (Files.exists(envFile())) {
                removeData();
            }
        } finally {
            removeContainersAndVolumes();
        }
    }

    private void removeContainersAndVolumes() {
        bash(
                origin,
                """
                docker ps --all --quiet --filter="label=$COMPOSE_PROJECT_NAME" | xargs --no-run-if-empty docker rm --force --volumes
                docker compose --project-name "$COMPOSE_PROJECT_NAME" down --volumes
                """);
    }

    private void commit() {
        bash(
                origin,
                """
                git add --all
                git -c user.name=Test -c user.email=test@example.com commit --quiet --no-gpg-sign --message=Release
                """);
    }

    private Path envFile() {
        return clone.resolve("deploy/compose/.env");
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
