package com.winemall.orchestrator;

import com.winemall.settings.Watchdog;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;

@SpringBootApplication
@ConfigurationPropertiesScan
public class OrchestratorApplication {

    public static void main(String[] arguments) {
        Watchdog.run(OrchestratorApplication.class, arguments);
    }
}
