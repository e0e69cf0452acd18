package com.winemall.order.settings;

import com.winemall.order.settings.OpeningChecklist.Checklist;
import com.winemall.starter.settings.SettingsReadModel;
import io.swagger.v3.oas.annotations.Operation;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class OpeningController {

    private final SettingsReadModel copy;
    private final OpeningChecklist checklist;

    OpeningController(SettingsReadModel copy, OpeningChecklist checklist) {
        this.copy = copy;
        this.checklist = checklist;
    }

    @Operation(summary = "Get what keeps the shop from opening")
    @GetMapping("/api/opening")
    Checklist checklist() {
        // Another instance may have saved a change within the last second.
        copy.refresh();
        return checklist.of(copy.get());
    }
}
