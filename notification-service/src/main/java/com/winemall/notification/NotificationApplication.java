package com.winemall.notification;

import com.winemall.settings.RetentionPeriods;
import com.winemall.settings.ShopUrl;
import com.winemall.settings.Watchdog;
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
