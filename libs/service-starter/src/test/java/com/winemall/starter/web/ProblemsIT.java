package com.winemall.starter.web;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.Http;
import com.winemall.starter.Http.Response;
import com.winemall.test.ServiceTest;
import com.winemall.test.TestTokens;
import com.winemall.test.UndeclaredProblems;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

@ServiceTest
class ProblemsIT {

    private static final int BODY_MAX = 256 * 1024;
    private static final CustomerId ANNA = new CustomerId(UUID.randomUUID());

    private final JdbcClient jdbc;
    private final Http stranger;
    private final Http customer;
    private final int effectsBefore;

    ProblemsIT(JdbcClient jdbc, @LocalServerPort int port) {
        this.jdbc = jdbc;
        this.stranger = Http.at(port);
        this.customer = stranger.withToken(TestTokens.customer(ANNA));
        this.effectsBefore = effects();
    }

    @AfterEach
    void nothing_was_changed() {
        assertThat(effects()).isEqualTo(effectsBefore);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "   ",
                "{",
                "nonsense",
                "null",
                "[]",
                "3",
                "\"note\"",
                "{\"note\":\"n\",\"quantity\":1",
                "{\"note\":\"n\",\"quantity\":1} {\"more\":1}",
                "{'note':'n','quantity':1}"
            })
    void invalid_json(String body) {
        var response = customer.post("/effects", body);

        assertProblem(response, 400, "INVALID_REQUEST", "/effects");
        assertThat(fields(response)).containsExactly("body");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "quantity | {`note`:`n`,`quantity`:`two`}",
                "quantity | {`note`:`n`,`quantity`:`2`}",
                "quantity | {`note`:`n`,`quantity`:``}",
                "quantity | {`note`:`n`,`quantity`:1.5}",
                "quantity | {`note`:`n`,`quantity`:1.0}",
                "quantity | {`note`:`n`,`quantity`:1e9}",
                "quantity | {`note`:`n`,`quantity`:99999999999}",
                "quantity | {`note`:`n`,`quantity`:null}",
                "quantity | {`note`:`n`,`quantity`:true}",
                "quantity | {`note`:`n`,`quantity`:[1]}",
                "quantity | {`note`:`n`}",
                "note | {`note`:{},`quantity`:1}",
                "note | {`note`:[`n`],`quantity`:1}",
                "colour | {`note`:`n`,`quantity`:1,`colour`:`GREEN`}",
                "colour | {`note`:`n`,`quantity`:1,`colour`:`red`}",
                "colour | {`note`:`n`,`quantity`:1,`colour`:``}",
                "colour | {`note`:`n`,`quantity`:1,`colour`:1}",
                "after | {`note`:`n`,`quantity`:1,`after`:`no-uuid`}",
                "parts | {`note`:`n`,`quantity`:1,`parts`:{}}",
                "parts[1].name | {`note`:`n`,`quantity`:1,`parts`:[{`name`:`p`},{`name`:{}}]}"
            })
    void a_value_of_the_wrong_type(String field, String body) {
        var response = customer.post("/effects", body.replace('`', '"'));

        assertProblem(response, 400, "INVALID_REQUEST", "/effects");
        assertThat(fields(response)).containsExactly(field);
    }

    @Test
    void all_invalid_fields_are_listed() {
        var body =
                """
                {"note": " ", "quantity": 10, "parts": [{"name": "p"}, {"name": ""}]}
                """;

        var response = customer.post("/effects", body);

        assertProblem(response, 400, "INVALID_REQUEST", "/effects");
        assertThat(fields(response)).containsExactlyInAnyOrder("note", "quantity", "parts[1].name");
        assertThat(response.body()).contains("must be less than or equal to 9");
    }

    @ParameterizedTest
    @CsvSource({
        "page, page=x",
        "size, size=1.5",
        "page, page=-1",
        "after, after=x",
        "size, size=0",
        "size, size=101",
        "size, size=99999999999"
    })
    void an_invalid_page(String field, String query) {
        var response = stranger.get("/open/effects?" + query);

        assertProblem(response, 400, "INVALID_REQUEST", "/open/effects");
        assertThat(fields(response)).containsExactly(field);
        assertThat(response.body()).doesNotContain("java");
    }

    @Test
    void a_page_has_the_documented_format() {
        assertThat(stranger.get("/open/effects").json().toString())
                .isEqualTo(
                        """
                        {"content":[],"page":{"number":0,"size":20,"totalElements":0,"totalPages":0}}\
                        """);
        assertThat(stranger.get("/open/effects?page=3&size=100").json().get("page").toString())
                .startsWith("{\"number\":3,\"size\":100,");
    }

    @Test
    void an_invalid_path_variable() {
        var response = stranger.get("/open/effects/not-a-uuid");

        assertProblem(response, 400, "INVALID_REQUEST", "/open/effects/not-a-uuid");
        assertThat(fields(response)).containsExactly("id");
    }

    @Test
    void a_body_with_a_length_that_is_too_large() {
        assertProblem(customer.post("/effects", tooLarge()), 413, "PAYLOAD_TOO_LARGE", "/effects");
    }

    @Test
    void a_chunked_body_that_is_too_large() {
        assertProblem(
                customer.postInChunks("/effects", tooLarge()),
                413,
                "PAYLOAD_TOO_LARGE",
                "/effects");
    }

    @Test
    void a_body_of_the_maximum_size_is_accepted() {
        var just = "{\"note\":\"n\",\"quantity\":10,\"more\":\"%s\"}";
        var body = just.formatted("x".repeat(BODY_MAX - just.length() + 2));

        assertProblem(customer.post("/effects", body), 400, "INVALID_REQUEST", "/effects");
        assertProblem(customer.postInChunks("/effects", body), 400, "INVALID_REQUEST", "/effects");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "text/plain",
                "application/xml",
                "application/x-www-form-urlencoded",
                "?",
                "application/*"
            })
    void a_body_of_another_content_type(String type) {
        var response =
                customer.with("Content-Type", type)
                        .send(
                                "POST",
                                "/effects",
                                BodyPublishers.ofString("{\"note\":\"n\",\"quantity\":1}"));

        assertProblem(response, 415, "UNSUPPORTED_MEDIA_TYPE", "/effects");
    }

    @Test
    void a_body_without_a_content_type() {
        var response =
                customer.send(
                        "POST",
                        "/effects",
                        BodyPublishers.ofString("{\"note\":\"n\",\"quantity\":1}"));

        assertProblem(response, 415, "UNSUPPORTED_MEDIA_TYPE", "/effects");
    }

    @Test
    void an_unsupported_accept_header() {
        assertProblem(
                stranger.with("Accept", "image/png").get("/open/effects"),
                406,
                "NOT_ACCEPTABLE",
                "/open/effects");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/nowhere", "/effects/of/nothing", "/admin/../nowhere", "/favicon.ico"})
    void an_unknown_path(String path) {
        var admin = stranger.asService().withToken(TestTokens.admin(ANNA));

        var response = admin.get(path);

        assertThat(response.status()).isIn(400, 404);
        assertProblem(
                response,
                response.status(),
                response.status() == 404 ? "NOT_FOUND" : "INVALID_REQUEST",
                path);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/open/bug;x=1", "/open//bug", "//", "/open/%2e%2e/bug", "/open/%0a"})
    void a_malicious_path(String path) {
        var response = customer.get(path);

        assertProblem(response, 400, "INVALID_REQUEST", path.replaceFirst("^//", "/"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"%ff", "%00", "%c0%af"})
    void an_undecodable_query(String value) {
        for (var caller : List.of(stranger, customer)) {
            var response = caller.get("/open/effects?size=" + value);

            assertProblem(response, 400, "INVALID_REQUEST", "/open/effects");
            assertThat(fields(response)).hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\\u0000b", "\\ud800b", "\\udc00"})
    void an_unstorable_string(String note) {
        var response = customer.post("/effects", "{\"note\":\"" + note + "\",\"quantity\":1}");

        assertProblem(response, 400, "INVALID_REQUEST", "/effects");
        assertThat(fields(response)).hasSize(1);
    }

    @Test
    void a_missing_resource_is_404_with_a_token() {
        assertProblem(customer.get("/api/nowhere"), 404, "NOT_FOUND", "/api/nowhere");
        assertProblem(stranger.get("/api/nowhere"), 401, "UNAUTHENTICATED", "/api/nowhere");
        assertProblem(stranger.asService().get("/nowhere"), 404, "NOT_FOUND", "/nowhere");
        assertProblem(stranger.get("/nowhere"), 401, "UNAUTHENTICATED", "/nowhere");
    }

    @Test
    void an_unsupported_method() {
        var response = customer.send("DELETE", "/effects", BodyPublishers.noBody());

        assertProblem(response, 405, "METHOD_NOT_ALLOWED", "/effects");
        assertThat(response.header("Allow")).contains("POST");
    }

    @Test
    void an_internal_error_reveals_nothing() {
        var response = stranger.get("/open/bug");

        assertProblem(response, 500, "INTERNAL_ERROR", "/open/bug");
        assertThat(response.body())
                .doesNotContain("passwords", "Exception", "winemall", "trace", "at ");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void a_client_that_disconnects_during_its_response_is_no_error(
            @LocalServerPort int port, @Autowired MeterRegistry meters, CapturedOutput output)
            throws IOException {
        try (var connection = new Socket(InetAddress.getLoopbackAddress(), port)) {
            var request = "GET /open/long-response HTTP/1.1\r\nHost: localhost\r\n\r\n";
            connection.getOutputStream().write(request.getBytes(US_ASCII));
            assertThat(connection.getInputStream().readNBytes(12))
                    .asString(US_ASCII)
                    .isEqualTo("HTTP/1.1 200");
        }

        var ended = meters.find("http.server.requests").tag("uri", "/open/long-response");
        await().until(() -> ended.timer() != null);
        assertThat(output).doesNotContain("request failed");
    }

    @Test
    void a_read_only_database_is_503() {
        var response = stranger.get("/open/replica");

        assertProblem(response, 503, "SERVICE_UNAVAILABLE", "/open/replica");
        assertThat(response.header("Retry-After")).isNotEmpty();
    }

    @Test
    void the_error_path_is_404() {
        assertProblem(stranger.get("/error"), 404, "NOT_FOUND", "/error");
    }

    @Test
    void a_missing_or_invalid_token_is_401() {
        List<String> bad =
                List.of(
                        "Bearer " + TestTokens.expired(ANNA),
                        "Bearer " + TestTokens.foreign(ANNA),
                        "Bearer " + TestTokens.unsigned(ANNA),
                        "Bearer garbage",
                        "Bearer a.b.c",
                        "Bearer",
                        "Bearer ",
                        "Basic YWRtaW46YWRtaW4=",
                        TestTokens.admin(ANNA));

        for (var header : bad) {
            var response = stranger.with("Authorization", header).get("/admin/secrets");

            assertProblem(response, 401, "UNAUTHENTICATED", "/admin/secrets");
            assertThat(response.header("WWW-Authenticate")).startsWith("Bearer");
        }
        var none = stranger.get("/admin/secrets");
        assertProblem(none, 401, "UNAUTHENTICATED", "/admin/secrets");
        assertThat(none.header("WWW-Authenticate")).startsWith("Bearer");
        assertProblem(
                stranger.post("/effects", "{\"note\":\"n\",\"quantity\":1}"),
                401,
                "UNAUTHENTICATED",
                "/effects");
    }

    @Test
    void a_token_in_the_query_is_ignored() {
        var response = stranger.get("/admin/secrets?access_token=" + TestTokens.admin(ANNA));

        assertProblem(response, 401, "UNAUTHENTICATED", "/admin/secrets");
    }

    @Test
    void a_customer_gets_403_on_administrator_paths() {
        var response = customer.get("/admin/secrets");

        assertProblem(response, 403, "FORBIDDEN", "/admin/secrets");
    }

    @Test
    void an_administrator_has_access() {
        var response = stranger.withToken(TestTokens.admin(ANNA)).get("/admin/secrets");

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.body()).isEqualTo("secret");
    }

    @Test
    void an_operation_that_states_no_roles_is_closed_to_all() {
        var admin = stranger.asService().withToken(TestTokens.admin(ANNA));

        assertProblem(admin.get("/api/forgotten"), 403, "FORBIDDEN", "/api/forgotten");
        assertProblem(stranger.get("/api/forgotten"), 401, "UNAUTHENTICATED", "/api/forgotten");
    }

    @Test
    void access_is_decided_before_the_body_is_read() {
        var response = stranger.send("POST", "/effects", BodyPublishers.ofString("{"));

        assertProblem(response, 401, "UNAUTHENTICATED", "/effects");
    }

    @Test
    void a_problem_code_that_its_operation_does_not_declare_is_reported() {
        stranger.get("/api/problems/404/NOT_FOUND");
        stranger.get("/api/problems/400/INVALID_REQUEST");
        var response = stranger.get("/api/problems/409/SURPRISE");

        assertThat(response.status()).isEqualTo(409);
        assertThat(UndeclaredProblems.drain())
                .singleElement()
                .asString()
                .endsWith("code: GET /api/problems/{status}/{code} SURPRISE (409)");
    }

    @Test
    void public_paths_need_no_token() {
        assertThat(stranger.get("/open/effects").status()).isEqualTo(200);
        assertThat(stranger.get("/actuator/health/readiness").status()).isEqualTo(200);
        assertThat(stranger.get("/v3/api-docs").status()).isEqualTo(200);
    }

    private int effects() {
        return jdbc.sql("select count(*) from effect").query(Integer.class).single();
    }

    private static List<String> fields(Response response) {
        List<String> fields = new ArrayList<>();
        response.json()
                .get("errors")
                .forEach(error -> {
                    assertThat(error.propertyNames()).containsExactly("field", "message");
                    assertThat(error.get("message").asString()).isNotBlank();
                    fields.add(error.get("field").asString());
                });
        return fields;
    }

    private static void assertProblem(Response response, int status, String code, String path) {
        assertThat(response.status()).as(response.body()).isEqualTo(status);
        assertThat(response.header("Content-Type")).startsWith("application/problem+json");
        var problem = response.json();
        assertThat(problem.propertyNames())
                .contains("type", "title", "status", "detail", "instance", "code");
        assertThat(problem.get("status").asInt()).isEqualTo(status);
        assertThat(problem.get("code").asString()).isEqualTo(code);
        assertThat(problem.get("title").asString()).isNotBlank();
        assertThat(problem.get("detail").asString()).isNotBlank();
        assertThat(problem.get("type").asString()).isNotBlank();
        assertThat(problem.get("instance").asString()).isEqualTo(path);
    }

    private static String tooLarge() {
        return "{\"note\":\"%s\",\"quantity\":1}".formatted("x".repeat(BODY_MAX));
    }
}
