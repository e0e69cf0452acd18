package com.winemall.order.sales.ballot.drand;

import com.winemall.order.sales.core.sale.Beacon;
import com.winemall.starter.web.HttpTimeouts;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// Queries drand's relays in order. Only the signature of a response is used, and it is verified
/// with the key that the ballot has named, so a relay can delay a draw but cannot change it.
@Component
class DrandBeaconClient implements Beacon {

    static final String SCHEME = "bls-unchained-g1-rfc9380";

    private static final Logger log = LoggerFactory.getLogger(DrandBeaconClient.class);

    private static final int RESPONSE_BYTES_MAX = 4096;

    /// A round that quicknet has published. It tests the library, whatever chain the shop uses.
    private static final Round KNOWN_ROUND =
            new Round(
                    BeaconSettings.Chain.QUICKNET_HASH,
                    BeaconSettings.Chain.QUICKNET_KEY,
                    SCHEME,
                    1_692_803_367,
                    3,
                    1_000);

    private static final String KNOWN_SIGNATURE =
            "b44679b9a59af2ec876b1a6b1ad52ea9b1615fc3982b19576350f93447cb1125e342b73a8dd2bacbe47e4b6b63ed5e39";

    private final BeaconSettings settings;
    private final RestClient http;

    DrandBeaconClient(BeaconSettings settings) {
        this.settings = settings;
        var timeouts = new HttpTimeouts(settings.timeLimit(), settings.timeLimit());
        this.http = RestClient.builder().requestFactory(timeouts.requests()).build();
    }

    @Override
    public Optional<Round> roundAt(Instant time) {
        if (!settings.enabled()) {
            return Optional.empty();
        }
        var chain = settings.chain();
        long second = time.plusSeconds(1).minusNanos(1).getEpochSecond();
        long round = 1 + Math.ceilDiv(Math.max(0, second - chain.genesisTime()), chain.period());
        return Optional.of(
                new Round(
                        chain.hash(),
                        chain.publicKey(),
                        SCHEME,
                        chain.genesisTime(),
                        chain.period(),
                        round));
    }

    @Override
    public boolean canVerify() {
        try {
            RoundSignatureVerifier.verify(KNOWN_ROUND, KNOWN_SIGNATURE);
            return true;
        } catch (IllegalStateException | IllegalArgumentException e) {
            log.atError().setCause(e).log("known round of the beacon not verified");
            return false;
        }
    }

    @Override
    public Optional<Value> find(Round round) {
        return settings.relays().stream()
                .flatMap(relay -> fetch(relay, round).stream())
                .findFirst();
    }

    private Optional<Value> fetch(String relay, Round round) {
        var address = StringUtils.trimTrailingCharacter(relay, '/') + "/{chain}/public/{round}";
        try {
            var signature =
                    http.get()
                            .uri(address, round.chainHash(), round.round())
                            .exchangeForRequiredValue((_, response) -> signatureOf(response));
            return Optional.of(RoundSignatureVerifier.verify(round, signature));
        } catch (RestClientException | JacksonException | IllegalArgumentException e) {
            log.atWarn()
                    .addKeyValue("relay", relay)
                    .addKeyValue("round", round.round())
                    .addKeyValue("reason", e.getMessage())
                    .log("beacon relay returned no valid round");
            return Optional.empty();
        }
    }

    private static String signatureOf(ClientHttpResponse response) throws IOException {
        if (!response.getStatusCode().is2xxSuccessful()) {
            throw new RestClientException("status " + response.getStatusCode().value());
        }
        var body = response.getBody().readNBytes(RESPONSE_BYTES_MAX);
        return JsonMapper.shared().readTree(body).path("signature").asString("");
    }
}
