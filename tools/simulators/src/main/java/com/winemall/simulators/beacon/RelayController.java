package com.winemall.simulators.beacon;

import com.winemall.simulators.web.FaultInjector;
import com.winemall.simulators.web.Problems;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/// Version 1 of drand's HTTP API. The behaviour applies to rounds only.
@RestController
class RelayController {

    private final FaultInjector faultInjector;
    private final Clock clock;

    RelayController(FaultInjector faultInjector, Clock clock) {
        this.faultInjector = faultInjector;
        this.clock = clock;
    }

    @GetMapping("/chains")
    List<String> chains() {
        return List.of(Chain.HASH);
    }

    @GetMapping("/" + Chain.HASH + "/info")
    Map<String, Object> description() {
        return Chain.description();
    }

    @GetMapping("/" + Chain.HASH + "/public/latest")
    Chain.Round latest() {
        return round(Chain.latestAt(clock.instant()));
    }

    @GetMapping("/" + Chain.HASH + "/public/{number:[1-9]\\d{0,17}}")
    Chain.Round round(@PathVariable long number) {
        faultInjector.apply();
        if (number > Chain.latestAt(clock.instant())) {
            throw Problems.of(HttpStatus.TOO_EARLY, "TOO_EARLY", "This round is not due yet");
        }
        return Chain.round(number);
    }
}
