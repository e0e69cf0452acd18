package com.winemall.gateway;

import com.winemall.settings.installation.Providers;
import com.winemall.settings.installation.ServiceKeys;
import com.winemall.settings.installation.ShopUrl;
import com.winemall.settings.installation.TrialMode;
import com.winemall.settings.installation.Watchdog;
import com.winemall.tokens.TokenDecoder;
import com.winemall.tokens.TokenProperties;
import java.time.Clock;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

@SpringBootApplication
@ConfigurationPropertiesScan
@EnableConfigurationProperties({TrialMode.class, ShopUrl.class, TokenProperties.class})
public class GatewayApplication {

    public static void main(String[] arguments) {
        Watchdog.run(GatewayApplication.class, arguments);
    }

    @Bean
    Clock clock() {
        return Clock.systemUTC();
    }

    @Bean
    Providers providers(Environment environment) {
        return Providers.of(environment);
    }

    @Bean
    ServiceKeys serviceKeys(Environment environment) {
        return new ServiceKeys(environment);
    }

    @Bean
    TokenDecoder tokenDecoder(TokenProperties properties, Clock clock) {
        return new TokenDecoder(properties.keys(), clock);
    }
}
