package com.winemall.user;

import com.winemall.settings.installation.ShopUrl;
import com.winemall.settings.installation.Watchdog;
import com.winemall.spreadsheets.ColumnChoiceService;
import com.winemall.starter.security.AccessRules;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.security.oauth2.server.resource.web.BearerTokenResolver;
import org.springframework.security.oauth2.server.resource.web.DefaultBearerTokenResolver;
import org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher;

@SpringBootApplication
@ConfigurationPropertiesScan
@EnableConfigurationProperties(ShopUrl.class)
@Import(ColumnChoiceService.class)
public class UserApplication {

    public static void main(String[] arguments) {
        Watchdog.run(UserApplication.class, arguments);
    }

    /// Many clients send their access token with every request. An expired one must not prevent the
    /// request that would replace it. The only public operation that reads a token is the
    /// confirmation of an email address.
    @Bean
    BearerTokenResolver bearerTokens(AccessRules rules) {
        var header = new DefaultBearerTokenResolver();
        var confirmation = PathPatternRequestMatcher.pathPattern("/api/users/confirmations");
        return request ->
                rules.isPublic(request) && !confirmation.matches(request)
                        ? null
                        : header.resolve(request);
    }
}
