package com.winemall.simulators;

import com.winemall.simulators.web.Sleeper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// One simulator on a free port.
public final class TestSimulator implements AutoCloseable {

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final ConfigurableApplicationContext context;

    /// @param body the parsed body; null if the response is not JSON
    public record Reply(HttpResponse<String> http, int status, JsonNode body) {

        public String code() {
            return body.path("code").asString("");
        }

        public String header(String name) {
            return http.headers().firstValue(name).orElse("");
        }
    }

    private TestSimulator(ConfigurableApplicationContext context) {
        this.context = context;
    }

    public static TestSimulator start(String name, Path data, String... settings) {
        return new TestSimulator(
                SimulatorsApplication.simulator(name).run(arguments(name, data, settings)));
    }

    /// @param sleeper the test double for the real delays
    public static TestSimulator start(String name, Path data, Sleeper sleeper, String... settings) {
        return new TestSimulator(
                SimulatorsApplication.simulator(name)
                        .initializers(context ->
                                ((GenericApplicationContext) context)
                                        .registerBean(
                                                "testDelays",
                                                Sleeper.class,
                                                () -> sleeper,
                                                definition -> definition.setPrimary(true)))
                        .run(arguments(name, data, settings)));
    }

    private static String[] arguments(String name, Path data, String... settings) {
        List<String> arguments = new ArrayList<>(List.of(settings));
        arguments.add("--data=" + data);
        arguments.add("--" + name + "-port=0");
        return arguments.toArray(String[]::new);
    }

    /// Deletes what is stored, and makes the simulator prompt and reliable.
    public TestSimulator reset() {
        var database = context.getBean(JdbcClient.class);
        database.sql("select name from sqlite_master where type = 'table'")
                .query(String.class)
                .list()
                .forEach(table -> database.sql("delete from " + table).update());
        call(
                "PUT",
                "/behaviour",
                "{\"delay\":\"PT0S\",\"failureRate\":0,\"down\":false,\"throttle\":false,\"failNext\":0}");
        return this;
    }

    public Reply call(String method, String path, String... body) {
        return send(request(method, path, body));
    }

    public Reply post(String path, String idempotencyKey, String body) {
        return send(request("POST", path, body).header("Idempotency-Key", idempotencyKey));
    }

    @Override
    public void close() {
        context.close();
    }

    private HttpRequest.Builder request(String method, String path, String... body) {
        var port = context.getEnvironment().getRequiredProperty("local.server.port");
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(Duration.ofSeconds(10))
                .method(
                        method,
                        body.length == 0
                                ? BodyPublishers.noBody()
                                : BodyPublishers.ofString(String.join("", body)));
    }

    private static Reply send(HttpRequest.Builder request) {
        try {
            var response = HTTP.send(request.build(), BodyHandlers.ofString());
            var type = response.headers().firstValue("Content-Type").orElse("");
            return new Reply(
                    response,
                    response.statusCode(),
                    type.contains("json") ? JSON.readTree(response.body()) : null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
