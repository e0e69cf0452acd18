package com.winemall.notification;

import com.winemall.settings.installation.RetentionPeriods;
import com.winemall.settings.installation.ShopUrl;
import com.winemall.settings.installation.Watchdog;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.boot.context.properties.EnableConfigurationProperties;

@SpringBootApplication
@ConfigurationPropertiesScan
@EnableConfigurationProperties({RetentionPeriods.class, ShopUrl.class})
public class NotificationApplication {

    public static void main(String[] arguments) {
        Watchdog.run(NotificationApplication.class, arguments);
    }
}
