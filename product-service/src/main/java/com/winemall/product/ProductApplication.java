package com.winemall.product;

import com.winemall.settings.installation.Watchdog;
import com.winemall.spreadsheets.ColumnChoiceService;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.context.annotation.Import;

@SpringBootApplication
@ConfigurationPropertiesScan
@Import(ColumnChoiceService.class)
public class ProductApplication {

    public static void main(String[] arguments) {
        Watchdog.run(ProductApplication.class, arguments);
    }
}
