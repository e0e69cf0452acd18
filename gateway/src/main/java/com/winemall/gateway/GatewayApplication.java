package com.winemall.gateway;

import com.winemall.settings.ConsumerLaw;
import com.winemall.settings.Merchant;
import com.winemall.settings.ShopCurrency;
import com.winemall.settings.ShopUrl;
import com.winemall.settings.Trial;
import com.winemall.tokens.TokenDecoder;
import com.winemall.tokens.TokenProperties;
import java.time.Clock;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;

@SpringBootApplication
@ConfigurationPropertiesScan
@EnableConfigurationProperties({
    ConsumerLaw.class,
    Merchant.class,
    ShopCurrency.class,
    Trial.class,
    ShopUrl.class,
    TokenProperties.class
})
public class GatewayApplication {

    public static void main(String[] arguments) {
        SpringApplication.run(GatewayApplication.class, arguments);
    }

    @Bean
    Clock clock() {
        return Clock.systemUTC();
    }

    @Bean
    TokenDecoder tokenDecoder(TokenProperties properties, Clock clock) {
        return new TokenDecoder(properties.keys(), clock);
    }
}
