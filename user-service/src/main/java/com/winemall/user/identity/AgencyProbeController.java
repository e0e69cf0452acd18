package com.winemall.user.identity;

import com.winemall.settings.installation.ProviderStatus;
import com.winemall.settings.installation.Providers;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import java.util.Optional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/// The test of the age check in the checklist that opens the shop.
@Tag(name = "Opening")
@RestController
class AgencyProbeController {

    private final Optional<AdultCheck> agency;

    AgencyProbeController(Optional<AdultCheck> agency) {
        this.agency = agency;
    }

    @Operation(
            summary = "Test the identity verification provider",
            description = "`state` is `WORKS`, `NOT_SET_UP`, `KEY_REJECTED` or `NO_RESPONSE`.")
    @RolesAllowed("ADMIN")
    @GetMapping("/api/opening/identification")
    ProviderStatus probeIdentification() {
        return agency.map(AdultCheck::probe)
                .orElseGet(() ->
                        new ProviderStatus(
                                Providers.Identification.NONE.name(),
                                ProviderStatus.State.NOT_SET_UP,
                                null));
    }
}
