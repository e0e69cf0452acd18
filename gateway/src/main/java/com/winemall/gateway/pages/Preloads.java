package com.winemall.gateway.pages;

import com.winemall.gateway.authentication.Identities;
import com.winemall.gateway.routing.ServiceCalls;
import com.winemall.gateway.shared.SharedAnswers;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.stereotype.Component;
import org.springframework.web.reactive.function.server.ServerRequest;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/// Embeds the API answers that a page needs in its document, for the pages that crowds open: a
/// release and the coupons. The page can then be shown without a further request. An answer is left
/// out if the visitor may not read it or if it does not come in time; the page requests whatever is
/// missing.
@Component
class Preloads {

    private static final String COUPONS = "/coupons";

    private final SharedAnswers shared;
    private final Identities identities;
    private final Clock clock;

    Preloads(SharedAnswers shared, Identities identities, Clock clock) {
        this.shared = shared;
        this.identities = identities;
        this.clock = clock;
    }

    /// Returns a script element for the document's head, or an empty string if the page has no
    /// preloads.
    ///
    /// @param page a path of `paths.json`
    Mono<String> html(String page, ServerRequest request) {
        if (!page.equals(Heads.RELEASE) && !page.equals(COUPONS)) {
            return Mono.just("");
        }
        return identities
                .memberOf(request.exchange().getRequest())
                .flatMapMany(member ->
                        page.equals(COUPONS)
                                ? read(
                                        member.orElse(null),
                                        "/api/closure",
                                        "/api/coupon-campaigns?size=100")
                                : ofRelease(request.pathVariable("id"), member.orElse(null)))
                .take(Catalogue.TIMEOUT)
                .collectSortedList(Comparator.comparing(Answer::path))
                .map(this::element);
    }

    private Flux<Answer> ofRelease(String id, @Nullable Jwt member) {
        var releaseAndWine =
                read(member, "/api/events/" + id)
                        .flatMap(release -> {
                            var wine =
                                    JsonMapper.shared().readTree(release.body()).path("productId");
                            return read(member, "/api/products/" + wine.asString(""))
                                    .startWith(release);
                        });
        // A winner chooses a store right after the click, when the shop is busiest.
        return releaseAndWine.mergeWith(
                read(member, "/api/closure", "/api/fulfilment", "/api/stores"));
    }

    private Flux<Answer> read(@Nullable Jwt member, String... paths) {
        return Flux.just(paths)
                .flatMap(path ->
                        shared.getRecent(path, member)
                                .filter(ServiceCalls.Response::isOk)
                                .map(answer -> new Answer(path, answer.body()))
                                .onErrorComplete());
    }

    /// The time has whole seconds, so that all visitors of one second get the same document.
    private String element(List<Answer> answers) {
        var json =
                answers.stream()
                        .map(answer -> "\"" + answer.path() + "\":" + answer.body())
                        .collect(Collectors.joining(",", "{", "}"));
        // Escaping `<` keeps a text of the merchant from closing the script element.
        return "\n    <script type=\"application/json\" id=\"answers\" data-second=\"%d\">%s</script>"
                .formatted(clock.instant().getEpochSecond(), json.replace("<", "\\u003c"));
    }

    /// @param path needs no escaping in JSON, because shared paths have no special characters
    private record Answer(String path, String body) {}
}
