package com.winemall.orchestrator;

import com.winemall.settings.installation.BackupSettings;
import com.winemall.settings.installation.TrialMode;
import com.winemall.settings.installation.Watchdog;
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
