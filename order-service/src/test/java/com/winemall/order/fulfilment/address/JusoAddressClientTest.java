package com.winemall.order.fulfilment.address;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.order.fulfilment.address.AddressSearch.SearchResult;
import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.starter.secret.Secret;
import com.winemall.test.ScriptedServer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The responses follow the service's published description; they were not recorded from it.
class JusoAddressClientTest {

    private static final String SEARCH = "GET /addrlink/addrLinkApi.do";
    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(20);

    @AutoClose private final ScriptedServer juso = new ScriptedServer();

    @Test
    void an_address_is_found_with_its_postal_code_and_without_words_that_the_service_rejects() {
        juso.respond(
                SEARCH,
                200,
                """
                {"results":{"common":{"errorCode":"0","errorMessage":"정상","totalCount":"12"},
                  "juso":[{"zipNo":"30128","roadAddr":"정부2청사로 13 (나성동)","rn":"정부2청사로",
                           "engAddr":"13 Jeongbu 2cheongsa-ro","jibunAddr":"나성동 772"}]}}
                """);

        var result = search(LONG_TIMEOUT).find("Select 정부2청사로=13&a%");

        var match =
                new AddressSearch.FoundAddress(
                        "30128", "정부2청사로 13 (나성동)", "13 Jeongbu 2cheongsa-ro", "나성동 772");
        assertThat(result).isEqualTo(new SearchResult.Found(List.of(match), 12));
        assertThat(juso.requests().getFirst().query())
                .isEqualTo(
                        "confmKey=a+key=&currentPage=1&countPerPage=10&resultType=json&keyword=정부2청사로 13&a");
    }

    @Test
    void nothing_found_and_too_vague_are_distinguished() {
        juso.respond(SEARCH, 200, code("0"));
        juso.respond(SEARCH, 200, code("E0006"));
        var search = search(LONG_TIMEOUT);

        assertThat(search.find("없는길 1")).isEqualTo(new SearchResult.Found(List.of(), 0));
        assertThat(search.find("서울")).isEqualTo(new SearchResult.TooVague());
    }

    @ParameterizedTest
    @ValueSource(strings = {"E0001", "E0014", "-999"})
    void a_rejected_key_and_an_error_of_the_service_count_as_unavailable(String code) {
        juso.respond(SEARCH, 200, code(code));

        assertThat(search(LONG_TIMEOUT).find("세종대로 110")).isEqualTo(new SearchResult.Unavailable());
    }

    @Test
    void a_page_of_html_an_error_status_and_silence_count_as_unavailable() {
        juso.respond(SEARCH, 200, "<html>점검 중</html>");
        juso.respond(SEARCH, 500, "{}");
        juso.neverRespond(SEARCH);
        var search = search(LONG_TIMEOUT);

        assertThat(
                        List.of(
                                search.find("a"),
                                search.find("b"),
                                search(Duration.ofMillis(100)).find("c")))
                .containsOnly(new SearchResult.Unavailable());
    }

    @Test
    void it_does_not_start_without_a_key() {
        var settings =
                new AddressSearchSettings(
                        AddressSearchSettings.Provider.JUSO, juso.url(), null, LONG_TIMEOUT);

        assertThatThrownBy(() -> new JusoAddressClient(settings))
                .isInstanceOf(InvalidSettingException.class);
    }

    private AddressSearch search(Duration timeLimit) {
        return new JusoAddressClient(
                new AddressSearchSettings(
                        AddressSearchSettings.Provider.JUSO,
                        juso.url(),
                        new Secret("a+key="),
                        timeLimit));
    }

    private static String code(String code) {
        return "{\"results\":{\"common\":{\"errorCode\":\"%s\",\"totalCount\":\"0\"},\"juso\":null}}"
                .formatted(code);
    }
}
