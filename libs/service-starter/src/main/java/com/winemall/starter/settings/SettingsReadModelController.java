package com.winemall.starter.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.starter.security.AccessRules;
import jakarta.annotation.security.RolesAllowed;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Serves the service's read model to gateways, which have neither a database nor Kafka. The
/// endpoint is internal, and the document contains no secret.
@RestController
class SettingsReadModelController {

    private final SettingsReadModel readModel;
    private final GatewayPresence gateways;

    SettingsReadModelController(SettingsReadModel readModel, GatewayPresence gateways) {
        this.readModel = readModel;
        this.gateways = gateways;
    }

    /// Responds with 204 unless this instance knows a version after the given one.
    ///
    /// @param serving whether the gateway can serve customers
    @RolesAllowed(AccessRules.SERVICE)
    @GetMapping("/shop-settings")
    ResponseEntity<byte[]> newer(
            @RequestParam long after, @RequestParam(defaultValue = "false") boolean serving) {
        if (serving) {
            gateways.seen();
        }
        return readModel
                .documentAfter(after)
                .map(it ->
                        ResponseEntity.ok()
                                .contentType(MediaType.APPLICATION_JSON)
                                .body(it.getBytes(UTF_8)))
                .orElseGet(() -> ResponseEntity.noContent().build());
    }
}
