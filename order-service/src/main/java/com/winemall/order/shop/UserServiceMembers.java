package com.winemall.order.shop;

import com.winemall.contracts.CustomerId;
import com.winemall.order.shop.Members.Member;
import com.winemall.starter.calls.Instances;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.HttpTimeouts;
import com.winemall.starter.web.ProblemException;
import jakarta.validation.constraints.NotNull;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import org.springframework.validation.annotation.Validated;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;
import org.springframework.web.util.UriComponentsBuilder;

/// Looks members up in user-service, with the operator's token. Only requests of staff use it, so
/// customers' requests and timers do not depend on user-service.
@Component
class UserServiceMembers implements Members, MemberDirectory {

    private static final Logger log = LoggerFactory.getLogger(UserServiceMembers.class);

    private static final HttpTimeouts TIMEOUTS =
            new HttpTimeouts(Duration.ofSeconds(1), Duration.ofSeconds(4));

    /// Lookups are split into requests of this size, so that even the longest addresses stay within
    /// the size limit of a request's body.
    private static final int ASKED_AT_ONCE = 500;

    private final Instances users;
    private final RestClient http;

    UserServiceMembers(Settings settings, RestClient.Builder builder) {
        this.users = settings.users();
        this.http = builder.requestFactory(TIMEOUTS.requests()).build();
    }

    @Override
    public List<Member> withEmails(Collection<String> emails, String authorization) {
        return ask("emails", emails, authorization);
    }

    @Override
    public List<Member> withIds(Collection<CustomerId> ids, String authorization) {
        return ask("ids", ids, authorization);
    }

    @Override
    public Matches matching(
            @Nullable UUID group,
            @Nullable Only only,
            boolean byName,
            @Nullable Integer limit,
            String authorization) {
        var path =
                UriComponentsBuilder.fromPath("/api/users/directory/ids")
                        .queryParamIfPresent("group", Optional.ofNullable(group))
                        .queryParamIfPresent("only", Optional.ofNullable(only))
                        .queryParamIfPresent("limit", Optional.ofNullable(limit))
                        .queryParam("byName", byName)
                        .toUriString();
        return call(at ->
                http.get()
                        .uri(at + path)
                        .header(HttpHeaders.AUTHORIZATION, authorization)
                        .retrieve()
                        .requiredBody(Matches.class));
    }

    @Override
    public List<Account> accounts(List<CustomerId> ids, String authorization) {
        return List.of(
                post(
                        "/api/users/directory/entries",
                        Map.of("ids", ids),
                        authorization,
                        Account[].class));
    }

    private List<Member> ask(String field, Collection<?> values, String authorization) {
        return values.stream()
                .gather(Gatherers.windowFixed(ASKED_AT_ONCE))
                .map(some ->
                        post(
                                "/api/users/lookups",
                                Map.of(field, some),
                                authorization,
                                Member[].class))
                .flatMap(Arrays::stream)
                .toList();
    }

    private <T> T call(Function<URI, T> request) {
        try {
            return users.ask(request);
        } catch (RestClientException e) {
            log.atWarn()
                    .addKeyValue("cause", e.getMostSpecificCause().getClass().getSimpleName())
                    .log("members not looked up");
            throw new ProblemException(
                    CommonProblem.SERVICE_UNAVAILABLE,
                    "user-service did not tell who these customers are; try again in a moment");
        }
    }

    private <T> T post(String path, Object body, String authorization, Class<T> answer) {
        return call(at ->
                http.post()
                        .uri(at + path)
                        .header(HttpHeaders.AUTHORIZATION, authorization)
                        .contentType(MediaType.APPLICATION_JSON)
                        .body(body)
                        .retrieve()
                        .requiredBody(answer));
    }

    /// @param users the addresses of user-service
    @Validated
    @ConfigurationProperties("winemall.members")
    record Settings(@NotNull Instances users) {}
}
