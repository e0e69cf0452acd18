package com.winemall.order.sales.ballot.drand;

import com.winemall.settings.installation.InvalidSettingException;
import java.time.Duration;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// @param enabled whether new ballots can name a round; those that have named one still need it
/// @param relays the relays, tried in order; they need not be trusted
/// @param timeLimit the request timeout per relay
@ConfigurationProperties("winemall.beacon")
record BeaconSettings(
        @DefaultValue("true") boolean enabled,
        @DefaultValue({
                    "https://api.drand.sh",
                    "https://drand.cloudflare.com",
                    "https://api2.drand.sh",
                    "https://api3.drand.sh"
                })
                List<String> relays,
        @DefaultValue("3s") Duration timeLimit,
        @DefaultValue Chain chain) {

    BeaconSettings {
        if (relays.isEmpty() || !relays.stream().allMatch(it -> it.matches("https?://\\S+"))) {
            throw new InvalidSettingException(
                    "winemall.beacon.relays",
                    "is not a list of URLs",
                    "Name at least one relay, such as https://api.drand.sh");
        }
    }

    /// A chain with the scheme [DrandBeaconClient#SCHEME]. The default is drand's quicknet.
    ///
    /// @param genesisTime the time of round 1, in seconds since the Unix epoch
    /// @param period the interval between rounds, in seconds
    record Chain(
            @DefaultValue(Chain.QUICKNET_HASH) String hash,
            @DefaultValue(Chain.QUICKNET_KEY) String publicKey,
            @DefaultValue("1692803367") long genesisTime,
            @DefaultValue("3") int period) {

        static final String QUICKNET_HASH =
                "52db9ba70e0cc0f6eaf7803dd07447a1f5477735fd3f661792ba94600c84e971";
        static final String QUICKNET_KEY =
                "83cf0f2896adee7eb8b5f01fcad3912212c437e0073e911fb90022d3e760183c8c4b450b6a0a6c3ac6a5776a2d1064510d1fec758c921cc22b0e17e63aaf4bcb5ed66304de9cf809bd274ca73bab4af5a6e9c76a4bc09e76eae8991ef5ece45a";

        Chain {
            if (!hash.matches("[0-9a-f]{64}")
                    || !publicKey.matches("[0-9a-f]{192}")
                    || period < 1) {
                throw new InvalidSettingException(
                        "winemall.beacon.chain",
                        "is not a chain with the scheme " + DrandBeaconClient.SCHEME,
                        "Copy its hash, public key, genesis time and period from its /info");
            }
        }
    }
}
