package com.winemall.simulators.ses;

import java.io.IOException;
import java.nio.file.Files;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/// Serves the navigation bar to the mailbox page. Outside the local mall, the script is empty.
@RestController
class LocalBarController {

    private final SesSimulatorSettings settings;

    LocalBarController(SesSimulatorSettings settings) {
        this.settings = settings;
    }

    @GetMapping(path = "/local-bar.js", produces = "text/javascript")
    String script() throws IOException {
        var bar = settings.localBar();
        return bar == null ? "" : Files.readString(bar);
    }
}
