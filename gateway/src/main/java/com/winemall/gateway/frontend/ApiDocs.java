package com.winemall.gateway.frontend;

import java.net.URI;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;
import org.webjars.WebJarVersionLocator;
import reactor.core.publisher.Mono;

/// Swagger UI with `docs/reference/openapi.yaml`, which the build copies into the gateway. It loads
/// nothing from other hosts.
@Configuration(proxyBeanMethods = false)
class ApiDocs {

    private static final String PAGE = "/docs/";
    private static final String FILES = PAGE + "{file:.+[.](?:css|js|png)}";
    private static final String CONTENT_SECURITY_POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; style-src-attr 'unsafe-inline';"
                    + " img-src 'self' data:; connect-src 'self'; base-uri 'none';"
                    + " form-action 'none'; frame-ancestors 'none'";

    @Bean
    RouterFunction<ServerResponse> docs() {
        var version = new WebJarVersionLocator().version("swagger-ui");
        var swaggerUi = "META-INF/resources/webjars/swagger-ui/" + version + "/";
        return RouterFunctions.route()
                .GET("/docs", ApiDocs::redirectToPage)
                .GET(
                        PAGE,
                        _ ->
                                ServerResponse.ok()
                                        .contentType(MediaType.TEXT_HTML)
                                        .header("Content-Security-Policy", CONTENT_SECURITY_POLICY)
                                        .cacheControl(CacheControl.noCache())
                                        .bodyValue(new ClassPathResource("docs/index.html")))
                .GET(
                        PAGE + "openapi.yaml",
                        _ ->
                                ServerResponse.ok()
                                        .contentType(MediaType.APPLICATION_YAML)
                                        .cacheControl(CacheControl.noCache())
                                        .bodyValue(new ClassPathResource("docs/openapi.yaml")))
                .resources(FILES, new ClassPathResource("docs/"), ApiDocs::cache)
                .resources(FILES, new ClassPathResource(swaggerUi), ApiDocs::cache)
                .build();
    }

    /// Keeps the query, which has the page's filter.
    private static Mono<ServerResponse> redirectToPage(ServerRequest request) {
        var query = request.uri().getRawQuery();
        var page = URI.create(query == null ? PAGE : PAGE + "?" + query);
        return ServerResponse.temporaryRedirect(page).build();
    }

    private static void cache(Resource file, HttpHeaders headers) {
        headers.setCacheControl(CacheControl.maxAge(Duration.ofHours(1)));
    }
}
