package com.winemall.coupon;

import com.winemall.settings.installation.Watchdog;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;

@SpringBootApplication
@ConfigurationPropertiesScan
public class CouponApplication {

    public static void main(String[] arguments) {
        Watchdog.run(CouponApplication.class, arguments);
    }
}
