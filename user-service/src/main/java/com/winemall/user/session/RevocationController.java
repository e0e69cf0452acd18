package com.winemall.user.session;

import com.winemall.starter.security.AccessRules;
import com.winemall.tokens.Revocation;
import jakarta.annotation.security.RolesAllowed;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Lists the access tokens that the gateways must reject. No route leads here from outside.
@RestController
class RevocationController {

    private final RevocationRepository revocations;

    RevocationController(RevocationRepository revocations) {
        this.revocations = revocations;
    }

    /// @param seconds how far to look back; absent for the whole list
    @RolesAllowed(AccessRules.SERVICE)
    @GetMapping("/revocations")
    List<Revocation> all(@RequestParam(required = false) @Nullable Integer seconds) {
        return seconds == null
                ? revocations.all()
                : revocations.ofLast(Duration.ofSeconds(seconds));
    }
}
