package com.winemall.simulators.web;

import java.util.Map;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
class BehaviourController {

    private final FaultInjector behaviour;
    private final SettingsChange change;

    BehaviourController(FaultInjector behaviour, SettingsChange change) {
        this.behaviour = behaviour;
        this.change = change;
    }

    @GetMapping("/health")
    Map<String, String> health() {
        return Map.of("status", "UP");
    }

    @GetMapping("/behaviour")
    BehaviourSettings settings() {
        return behaviour.settings();
    }

    @PutMapping("/behaviour")
    BehaviourSettings change(@RequestBody Map<String, Object> fields) {
        return behaviour.change(settings -> change.apply(settings, fields));
    }
}
