package com.winemall.wholeshop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.winemall.local.client.MallClient;
import com.winemall.local.components.Probe;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// A proxy with HTTPS at [MallExtension#SHOP_URL], configured as `docs/operations/operations.md`
/// says. Only the host and the paths differ, it listens on the loopback interface, and HAProxy
/// takes fewer connections.
final class ReverseProxy implements AutoCloseable {

    static final URI PLAIN_ADDRESS = URI.create("http://localhost:8079");

    private static final String STATISTICS = "/load-balancer";
    private static final URI SHOP = URI.create(MallExtension.SHOP_URL);
    private static final Path DOCUMENT = Path.of("../../docs/operations/operations.md");

    private final Process process;

    private ReverseProxy(Process process) {
        this.process = process;
    }

    static ReverseProxy nginx(Path directory) throws IOException {
        var nginx = InstalledProgram.named("nginx");
        assumeTrue(Files.exists(Path.of("/etc/nginx/proxy_params")), "Needs Debian's nginx");
        var settings =
                """
                daemon off;
                master_process off;
                pid DIRECTORY/nginx.pid;
                """
                        + documented("nginx", directory)
                                .replace("/var/lib/nginx", "DIRECTORY")
                                .replace("listen ", "listen 127.0.0.1:")
                                .replace(
                                        "http {",
                                        """
                                        http {
                                            access_log off;
                                            client_body_temp_path DIRECTORY/body;
                                            proxy_temp_path DIRECTORY/proxy;
                                            fastcgi_temp_path DIRECTORY/fastcgi;
                                            uwsgi_temp_path DIRECTORY/uwsgi;
                                            scgi_temp_path DIRECTORY/scgi;
                                        """);
        settings = settings.replace("DIRECTORY", directory.toString());
        return start(nginx.with("-e", "stderr", "-c", file(directory, settings)), directory);
    }

    static ReverseProxy caddy(Path directory) throws IOException {
        var caddy = InstalledProgram.named("caddy");
        var settings =
                """
                {
                    admin off
                    auto_https disable_redirects
                    default_bind 127.0.0.1
                }
                """
                        + documented("caddy", directory);
        var command =
                caddy.with("run", "--adapter=caddyfile", "--config=" + file(directory, settings));
        command.environment().put("XDG_CONFIG_HOME", directory.toString());
        command.environment().put("XDG_DATA_HOME", directory.toString());
        return start(command, directory);
    }

    static ReverseProxy haproxy(Path directory) throws IOException {
        return haproxy(directory, documented("haproxy", directory));
    }

    /// HAProxy in front of the first two gateways, of which it calls those that are ready. It also
    /// listens without TLS at [#PLAIN_ADDRESS].
    static ReverseProxy loadBalancer(Path directory) throws IOException {
        var gateways =
                """
                bind 127.0.0.1:%d
                stats uri %s
                option httpchk GET /actuator/health/readiness
                timeout check 30s
                default-server check inter 100ms rise 1 fall 1
                server 8080 127.0.0.1:8080
                server 8180 127.0.0.1:8180
                """
                        .formatted(PLAIN_ADDRESS.getPort(), STATISTICS);
        var documented = documented("haproxy", directory);
        return haproxy(directory, documented.replace("server gateway 127.0.0.1:8080", gateways));
    }

    /// Whether the [#loadBalancer] sends requests to the gateway on this port.
    static boolean balancesTo(int port) {
        var rows = new MallClient(PLAIN_ADDRESS).get(STATISTICS + ";csv", null).body().asString();
        return rows.lines().anyMatch(it -> it.startsWith("shop," + port) && it.contains(",UP,"));
    }

    private static ReverseProxy haproxy(Path directory, String settings) throws IOException {
        var haproxy = InstalledProgram.named("haproxy");
        // HAProxy does not start unless it may open two files for each connection.
        var local =
                settings.replace("bind :", "bind 127.0.0.1:")
                        .replace("maxconn 25000", "maxconn 500");
        return start(haproxy.with("-db", "-f", file(directory, local)), directory);
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }

    private static String documented(String language, Path directory) throws IOException {
        return Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(DOCUMENT))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1)
                .replace("shop.example", SHOP.getHost())
                .replace("/etc/ssl/shop", directory.toString());
    }

    private static String file(Path directory, String settings) throws IOException {
        return Files.writeString(directory.resolve("proxy.conf"), settings).toString();
    }

    private static ReverseProxy start(ProcessBuilder command, Path directory) throws IOException {
        assumeTrue(Probe.isFree(SHOP.getPort()), "port " + SHOP.getPort() + " is taken");
        var certificate = directory.resolve("certificate.pem");
        InstalledProgram.named("openssl")
                .run(
                        "req",
                        "-x509",
                        "-newkey=rsa:2048",
                        "-nodes",
                        "-subj=/CN=" + SHOP.getHost(),
                        "-addext=subjectAltName=DNS:" + SHOP.getHost(),
                        "-out=" + certificate,
                        "-keyout=" + certificate + ".key");
        var log = directory.resolve("proxy.log");
        var process = command.redirectOutput(log.toFile()).start();
        await().atMost(MallExtension.TIMEOUT).until(() -> !process.isAlive() || listens());
        assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
        return new ReverseProxy(process);
    }

    private static boolean listens() throws IOException {
        try (var _ = new Socket(InetAddress.getLoopbackAddress(), SHOP.getPort())) {
            return true;
        } catch (ConnectException _) {
            return false;
        }
    }
}
