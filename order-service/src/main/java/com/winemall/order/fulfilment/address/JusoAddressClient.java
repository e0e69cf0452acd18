package com.winemall.order.fulfilment.address;

import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.HttpTimeouts;
import java.time.Duration;
import java.util.Set;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Korea's road name addresses (도로명주소 검색 API of juso.go.kr). It reports errors with status 200 and
/// a code.
@Component
@ConditionalOnProperty(name = "winemall.address-search.provider", havingValue = "JUSO")
class JusoAddressClient implements AddressSearch {

    private static final Logger log = LoggerFactory.getLogger(JusoAddressClient.class);

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
    private static final String SEARCH =
            "/addrlink/addrLinkApi.do?confmKey={key}&currentPage=1&countPerPage=10&resultType=json&keyword={words}";

    /// The address service rejects queries with these characters and words, because it treats them
    /// as SQL injection.
    private static final Pattern FORBIDDEN_TERMS =
            Pattern.compile(
                    "(?i)[%=<>\\[\\]]|\\b(or|select|insert|delete|update|create|drop|exec|union|fetch|declare|truncate)\\b");

    /// The error codes for queries that are empty, too short, too long, only digits, or match too
    /// much.
    private static final Set<String> INVALID_QUERY_CODES =
            Set.of("E0005", "E0006", "E0008", "E0009", "E0010", "E0011", "E0012", "E0013", "E0015");

    private final RestClient http;
    private final String key;

    /// @throws InvalidSettingException if the key is missing
    JusoAddressClient(AddressSearchSettings settings) {
        this.key =
                InvalidSettingException.require(
                        "winemall.address-search.juso-key",
                        Secret.valueOf(settings.jusoKey()),
                        "Apply for a key of the search API at business.juso.go.kr");
        // This does not use the shared builder, because its traces would record the URL, which
        // contains the key and the address.
        this.http =
                RestClient.builder()
                        .baseUrl(settings.jusoUrl())
                        .requestFactory(
                                new HttpTimeouts(CONNECT_TIMEOUT, settings.timeLimit()).requests())
                        .build();
    }

    @Override
    public String country() {
        return "KR";
    }

    @Override
    public SearchResult find(String query) {
        try {
            var body =
                    http.get()
                            .uri(
                                    SEARCH,
                                    key,
                                    FORBIDDEN_TERMS.matcher(query).replaceAll(" ").strip())
                            .retrieve()
                            .body(byte[].class);
            return body == null
                    ? failed("no body")
                    : resultOf(JsonMapper.shared().readTree(body).path("results"));
        } catch (RestClientException | JacksonException e) {
            return failed(e.getClass().getSimpleName());
        }
    }

    private static SearchResult resultOf(JsonNode results) {
        var code = results.path("common").path("errorCode").asString("no error code");
        if (!code.equals("0")) {
            return INVALID_QUERY_CODES.contains(code) ? new SearchResult.TooVague() : failed(code);
        }
        var addresses =
                results.path("juso")
                        .valueStream()
                        .map(it ->
                                new FoundAddress(
                                        it.required("zipNo").asString(),
                                        it.required("roadAddr").asString(),
                                        it.path("engAddr").asString(null),
                                        it.path("jibunAddr").asString(null)))
                        .toList();
        return new SearchResult.Found(
                addresses, results.path("common").path("totalCount").asInt(addresses.size()));
    }

    private static SearchResult failed(String reason) {
        log.atWarn().addKeyValue("reason", reason).log("address search failed");
        return new SearchResult.Unavailable();
    }
}
