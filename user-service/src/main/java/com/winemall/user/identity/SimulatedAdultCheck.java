package com.winemall.user.identity;

import com.winemall.contracts.CustomerId;
import com.winemall.settings.installation.ProviderStatus;
import com.winemall.settings.installation.Providers;
import com.winemall.starter.IdGenerator;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.stereotype.Component;

/// Derives the result from the token. An adult is as young as the law allows, a minor one year
/// younger.
@Component
@ConditionalOnProperty(name = Providers.IDENTIFICATION, havingValue = "SIMULATOR")
class SimulatedAdultCheck implements AdultCheck {

    private static final String ADULT = "tok_adult";

    private final AgeLimit ageLimit;
    private final IdGenerator ids;
    private final Clock clock;

    SimulatedAdultCheck(AgeLimit ageLimit, IdGenerator ids, Clock clock) {
        this.ageLimit = ageLimit;
        this.ids = ids;
        this.clock = clock;
    }

    static boolean isUsed(Optional<AdultCheck> agency) {
        return agency.filter(SimulatedAdultCheck.class::isInstance).isPresent();
    }

    @Override
    public Map<String, String> window(CustomerId user) {
        return Map.of();
    }

    @Override
    public ProviderStatus probe() {
        return new ProviderStatus(
                Providers.Identification.SIMULATOR.name(), ProviderStatus.State.WORKS, null);
    }

    @Override
    public Result identify(CustomerId user, String token) {
        int youngest = ageLimit.latestYearOfBirth(clock.instant());
        if (token.equals(ADULT)) {
            return new Result.Identified(ids.next().toString(), youngest);
        }
        if (token.startsWith(ADULT + ":")) {
            return new Result.Identified(token.substring(ADULT.length() + 1), youngest);
        }
        return switch (token) {
            case "tok_minor" -> new Result.Identified(ids.next().toString(), youngest + 1);
            case "tok_unavailable" -> new Result.NoResponse();
            default -> new Result.UnknownToken();
        };
    }
}
