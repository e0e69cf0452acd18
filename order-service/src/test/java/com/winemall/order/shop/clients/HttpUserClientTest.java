package com.winemall.order.shop.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.contracts.CustomerId;
import com.winemall.order.shop.UserClient;
import com.winemall.order.shop.UserDirectoryClient;
import com.winemall.starter.clients.Instances;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.api.user.DirectoryApi.Only;
import com.winemall.starter.clients.api.user.DirectoryApi.UserFilter;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import com.winemall.test.ScriptedServer;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.web.client.RestClient;

class HttpUserClientTest {

    private static final String LOOKUP = "POST /api/users/lookups";

    @AutoClose private final ScriptedServer userService = new ScriptedServer();
    private final HttpUserClient users =
            new HttpUserClient(
                    new ServiceClientFactory(
                            _ -> Instances.valueOf(userService.url()),
                            "key",
                            RestClient.builder()));

    @Test
    void a_long_list_is_fetched_in_batches_with_the_token_of_the_operator() {
        var id = new CustomerId(UUID.randomUUID());
        userService.respond(LOOKUP, 200, "[]");
        userService.respond(
                LOOKUP,
                200,
                """
                [{"id":"%s","email":"kim@example.com","name":"Kim","grade":"VIP",
                  "emailConfirmed":true,"adult":false}]
                """
                        .formatted(id));
        var emails = IntStream.rangeClosed(1, 501).mapToObj(i -> i + "@example.com").toList();

        var found = users.withEmails(emails, "Bearer of-the-operator");

        assertThat(found)
                .containsExactly(
                        new UserClient.User(
                                id, "kim@example.com", "Kim", true, false, null, List.of()));
        assertThat(userService.requests().getLast().body())
                .isEqualTo("{\"emails\":[\"501@example.com\"]}");
        assertThat(userService.requests().getLast().header("Authorization"))
                .isEqualTo("Bearer of-the-operator");
    }

    @Test
    void the_directory_is_read_as_user_service_writes_it() {
        var id = new CustomerId(UUID.randomUUID());
        userService.respond(
                "GET /api/users/directory/ids",
                200,
                "{\"ids\":[\"%s\"],\"total\":7}".formatted(id));
        userService.respond(
                "POST /api/users/directory/entries",
                200,
                """
                [{"id":"%s","email":"kim@example.com","name":"Kim","groups":[],
                  "unclaimed":true,"consenting":false}]
                """
                        .formatted(id));

        assertThat(
                        users.matching(
                                new UserFilter(null, Only.UNCLAIMED, true, 1, null, null),
                                "Bearer x"))
                .isEqualTo(new UserDirectoryClient.Matches(List.of(id), 7));
        assertThat(users.accounts(List.of(id), "Bearer x"))
                .containsExactly(
                        new UserDirectoryClient.Account(
                                id, "kim@example.com", "Kim", List.of(), null, true, false));
    }

    @Test
    void only_a_404_means_that_one_user_is_unknown() {
        var id = new CustomerId(UUID.randomUUID());
        userService.respond("GET /api/users/" + id, 404, "{}");
        userService.respond("GET /api/users/" + id, 500, "{}");

        assertThat(users.withId(id, "Bearer x")).isEmpty();
        assertThatThrownBy(() -> users.withId(id, "Bearer x")).isInstanceOf(ProblemException.class);
    }

    @Test
    void an_outage_does_not_make_customers_unknown() {
        userService.respond(LOOKUP, 503, "{}");

        assertThatThrownBy(() -> users.withEmails(List.of("kim@example.com"), "Bearer x"))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        e -> assertThat(e.problem()).isEqualTo(CommonProblem.SERVICE_UNAVAILABLE));
    }
}
