package com.winemall.k8s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class OverlaysTest {

    @ParameterizedTest
    @MethodSource("com.winemall.k8s.Checks#overlays")
    void the_manifests_pass_all_checks(String overlay) {
        var manifests = Checks.rendered(overlay);

        var complaints = Checks.complaints(manifests);

        assertThat(complaints).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("com.winemall.k8s.Checks#overlays")
    void the_rendered_manifests_are_up_to_date(String overlay) {
        var rendered = Project.K8S.resolve("rendered").resolve(overlay + ".yaml");

        var firstLine = Shop.read(rendered).lines().findFirst();

        assertThat(firstLine)
                .as("run deploy/k8s/render")
                .hasValue("# Rendered by ../render from sources " + Kustomize.sumOfSources());
    }

    @ParameterizedTest
    @MethodSource("com.winemall.k8s.Checks#overlays")
    void a_new_rendering_equals_the_stored_one(String overlay) {
        var kustomize = Kustomize.ofThisMachine();
        assumeTrue(
                kustomize.isPresent(),
                "not rendered anew: neither kustomize nor kubectl is here, nor npm ci --prefix deploy/k8s was run");

        var rendered = kustomize.get().render(overlay);

        assertThat(rendered.all())
                .containsExactlyInAnyOrderElementsOf(Checks.rendered(overlay).all());
    }

    @ParameterizedTest
    @ValueSource(strings = {"storefront", "console", "payment"})
    void the_public_route_leads_to_all_pages_and_to_what_they_load(String application)
            throws IOException {
        var pages =
                new ObjectMapper()
                        .readTree(
                                Shop.read(
                                        Project.ROOT.resolve(
                                                "pages/src/main/web/"
                                                        + application
                                                        + "/paths.json")));
        var prefixes =
                Checks.rendered("production")
                        .the("HTTPRoute", "shop")
                        .at("/spec/rules")
                        .findValues("path")
                        .stream()
                        .filter(match -> match.path("type").asText().equals("PathPrefix"))
                        .map(match -> match.path("value").asText())
                        .toList();

        var paths =
                Stream.concat(
                        pages.valueStream().map(JsonNode::asText),
                        Stream.of("/assets/any.js", "/api/shop", "/sitemap.xml"));

        assertThat(paths)
                .isNotEmpty()
                .allMatch(path -> prefixes.stream().anyMatch(path::startsWith));
    }

    /// The gateway is ready without the services, so its probes would pass a broken release.
    @Test
    void the_one_process_has_started_only_when_all_services_are_ready() {
        var shop = Checks.rendered("small").the("Deployment", "all-in-one");

        var command = shop.elements("/spec/template/spec/containers/0/startupProbe/exec/command");

        assertThat(command.map(JsonNode::asText)).containsExactly("/app/healthy");
        assertThat(Shop.read(Project.ROOT.resolve("deploy/images/build")))
                .containsPattern("image all-in-one .* /services ");
    }
}
