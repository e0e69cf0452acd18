package com.winemall.user.admin;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.ServiceAutoConfiguration;
import com.winemall.starter.secret.Secret;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.email.EmailTokenRepository;
import com.winemall.user.email.EmailTokenRepository.Purpose;
import java.util.Optional;
import java.util.UUID;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcClientAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;

/// With `--winemall.reset-password=ADDRESS` the process prints a link that sets a new password for
/// this user, removes the user's two-factor authentication, and ends. It needs the database only:
/// an administrator gets in again even when no email is delivered.
final class ResetPasswordCommand
        implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final String PROPERTY = "winemall.reset-password";

    @Override
    public void initialize(ConfigurableApplicationContext service) {
        var email = service.getEnvironment().getProperty(PROPERTY);
        if (email == null) {
            return;
        }
        var token = createToken(service, email);
        System.out.println(
                token.map(secret -> "Open this path in the shop: /reset?token=" + secret.value())
                        .orElse("No user has this address, or too many links are open."));
        System.exit(token.isPresent() ? 0 : 1);
    }

    static Optional<Secret> createToken(ConfigurableApplicationContext service, String email) {
        try (var context = new AnnotationConfigApplicationContext()) {
            context.setEnvironment(service.getEnvironment());
            context.register(Beans.class);
            context.refresh();
            var jdbc = context.getBean(JdbcClient.class);
            var user =
                    jdbc.sql("select id from user_account where email_key = :key")
                            .param("key", new EmailAddress(email).key())
                            .query(UUID.class)
                            .optional();
            var token =
                    user.flatMap(id ->
                            context.getBean(EmailTokenRepository.class)
                                    .create(
                                            new CustomerId(id),
                                            Purpose.RESET_PASSWORD,
                                            email,
                                            EmailTokenRepository.Requester.STAFF,
                                            () -> true));
            // A command that fails leaves the account as it was.
            if (token.isPresent()) {
                jdbc.sql("delete from two_factor where customer_id = :id")
                        .param("id", user.orElseThrow())
                        .update();
            }
            return token;
        }
    }

    /// This class has no `@Configuration`, so that the service's component scan does not find it.
    @ImportAutoConfiguration({
        DataSourceAutoConfiguration.class,
        JdbcTemplateAutoConfiguration.class,
        JdbcClientAutoConfiguration.class,
        TaskSchedulingAutoConfiguration.class,
        ServiceAutoConfiguration.class
    })
    @Import(EmailTokenRepository.class)
    private static final class Beans {}
}
