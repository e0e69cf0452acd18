package com.winemall.product;

import com.winemall.spreadsheets.ColumnChoices;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.context.annotation.Import;

@SpringBootApplication
@ConfigurationPropertiesScan
@Import(ColumnChoices.class)
public class ProductApplication {

    public static void main(String[] arguments) {
        SpringApplication.run(ProductApplication.class, arguments);
    }
}
