package com.winemall.order;

import com.winemall.order.orders.core.order.FulfilmentSettings;
import com.winemall.order.orders.core.order.OrderTimes;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.core.payments.PaymentSettings;
import com.winemall.order.orders.core.rules.OrderSettings;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.installation.BackupSettings;
import com.winemall.settings.installation.RetentionPeriods;
import com.winemall.settings.installation.ShopUrl;
import com.winemall.settings.installation.TrialMode;
import com.winemall.settings.installation.Watchdog;
import com.winemall.spreadsheets.ColumnChoiceService;
import com.winemall.starter.database.pubsub.PostgresPubSub;
import java.util.function.Supplier;
import javax.xml.transform.TransformerFactory;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

@SpringBootApplication
@ConfigurationPropertiesScan
@EnableConfigurationProperties({
    BackupSettings.class,
    RetentionPeriods.class,
    ShopUrl.class,
    TrialMode.class
})
@Import({ColumnChoiceService.class, PostgresPubSub.class})
public class OrderApplication {

    public static void main(String[] arguments) {
        useJdkXmlTransformer();
        Watchdog.run(OrderApplication.class, arguments);
    }

    /// Saxon comes with the library for invoices, and registers itself as the JVM's transformer.
    /// Each of Spring's converters for XML would then start it, even in a shop without invoices.
    public static void useJdkXmlTransformer() {
        System.setProperty(
                TransformerFactory.class.getName(),
                TransformerFactory.newDefaultInstance().getClass().getName());
    }

    @Bean
    Supplier<PaymentMode> paymentMode(CurrentSettings settings, TrialMode trial) {
        return settings.derive(
                shop -> new PaymentMode(shop.region().currency().getCurrencyCode(), trial.trial()));
    }

    @Bean
    Supplier<OrderSettings> orderSettings(
            CurrentSettings settings, PaymentSettings payments, Supplier<PaymentMode> mode) {
        payments.requireChargeable(settings.get().delivery().cost());
        return settings.derive(shop ->
                new OrderSettings(
                        OrderTimes.STANDARD,
                        shop.timesToPay(),
                        FulfilmentSettings.of(shop),
                        payments,
                        mode.get(),
                        shop.law(),
                        shop.vat()));
    }
}
