package com.winemall.starter.monitoring;

import com.winemall.starter.clients.ReadTimeout;
import java.util.List;
import org.springframework.web.service.annotation.GetExchange;

/// Internal per-service API that reports which [AlertRule] conditions hold in the responding
/// instance.
@ReadTimeout(seconds = 5)
public interface AlertApi {

    @GetExchange("/actuator/alerts")
    ActiveAlerts active();

    /// @param names the names of the rules, however briefly their conditions have held
    record ActiveAlerts(List<String> names) {}
}
