package com.winemall.simulators.web;

import java.util.Map;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
class BehaviourController {

    private final FaultInjector faultInjector;
    private final SettingsChange change;

    BehaviourController(FaultInjector faultInjector, SettingsChange change) {
        this.faultInjector = faultInjector;
        this.change = change;
    }

    @GetMapping("/health")
    Map<String, String> health() {
        return Map.of("status", "UP");
    }

    @GetMapping("/behaviour")
    BehaviourSettings settings() {
        return faultInjector.settings();
    }

    @PutMapping("/behaviour")
    BehaviourSettings change(@RequestBody Map<String, Object> fields) {
        return faultInjector.change(settings -> change.apply(settings, fields));
    }
}
