package com.winemall.order.settings;

import com.winemall.order.settings.OpeningChecklist.Checklist;
import com.winemall.starter.settings.SettingsReadModel;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class OpeningController {

    private final SettingsReadModel readModel;
    private final OpeningChecklist checklist;

    OpeningController(SettingsReadModel readModel, OpeningChecklist checklist) {
        this.readModel = readModel;
        this.checklist = checklist;
    }

    @Operation(
            summary = "Retrieve the launch checklist",
            description =
                    """
                    All `gaps` must be resolved before the shop first opens. Until it is open,
                    only staff and API keys can read the catalogue and order. Other callers get
                    `SHOP_NOT_OPEN`.
                    """)
    @RolesAllowed("ADMIN")
    @GetMapping("/api/opening")
    Checklist checklist() {
        // Another instance may have saved a change within the last second.
        readModel.refresh();
        return checklist.of(readModel.get());
    }
}
