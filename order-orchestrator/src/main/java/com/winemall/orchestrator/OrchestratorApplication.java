package com.winemall.orchestrator;

import com.winemall.settings.BackupSettings;
import com.winemall.settings.TrialMode;
import com.winemall.settings.Watchdog;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.boot.context.properties.EnableConfigurationProperties;

@SpringBootApplication
@ConfigurationPropertiesScan
@EnableConfigurationProperties({BackupSettings.class, TrialMode.class})
public class OrchestratorApplication {

    public static void main(String[] arguments) {
        Watchdog.run(OrchestratorApplication.class, arguments);
    }
}
