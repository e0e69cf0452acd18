package com.winemall.orchestrator.audit;

import com.winemall.contracts.LocalizedText;
import com.winemall.starter.audit.Repair;
import com.winemall.starter.audit.Repairs;
import com.winemall.starter.calls.Instances;
import com.winemall.starter.web.HttpTimeouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

/// The repairs of all services. The others are called with the operator's own token.
@Component
class ServiceRepairs {

    private static final String THIS_SERVICE = "order-orchestrator";
    private static final Logger log = LoggerFactory.getLogger(ServiceRepairs.class);

    private final Repairs own;
    private final Map<String, Instances> others;
    private final RestClient http;

    ServiceRepairs(
            Repairs own,
            AuditSettings audit,
            AuditToken.Settings auditor,
            RestClient.Builder builder) {
        this.own = own;
        this.others =
                new TreeMap<>(
                        Map.of(
                                "user-service", auditor.users(),
                                "product-service", audit.products(),
                                "order-service", audit.orders(),
                                "coupon-service", audit.coupons(),
                                "notification-service", audit.notifications()));
        var timeouts = new HttpTimeouts(Duration.ofSeconds(1), Duration.ofSeconds(20));
        this.http = builder.requestFactory(timeouts.requests()).build();
    }

    OfferedRepairs preview(Repair.Request request) {
        List<OfferedRepair> offered = new ArrayList<>();
        List<String> unavailable = new ArrayList<>();
        var services = new ArrayList<>(List.of(THIS_SERVICE));
        services.addAll(others.keySet());
        for (var service : services) {
            try {
                previews(service, request)
                        .forEach(it -> offered.add(OfferedRepair.of(service, it)));
            } catch (RestClientException e) {
                log.atWarn().addKeyValue("target", service).setCause(e).log("repairs not read");
                unavailable.add(service);
            }
        }
        return new OfferedRepairs(offered, unavailable);
    }

    private List<Repairs.Preview> previews(String service, Repair.Request request) {
        if (service.equals(THIS_SERVICE)) {
            return own.preview(request);
        }
        var previews = post(service, request, Repairs.Preview[].class, "/repairs/previews");
        return List.of(Objects.requireNonNull(previews, "empty response"));
    }

    /// @return false if the service has no such plan; nothing has changed then
    /// @throws RestClientException if a service does not answer, so that the repair may be done in
    ///   part
    boolean run(Repair.Request request, String service, String name, String version) {
        if (!others.containsKey(service)) {
            return service.equals(THIS_SERVICE) && own.run(request, name, version);
        }
        try {
            post(service, request, Void.class, "/repairs/runs/" + name + "/" + version);
            return true;
        } catch (HttpClientErrorException.Conflict _) {
            return false;
        }
    }

    private <T> @Nullable T post(
            String service, Repair.Request request, Class<T> type, String path) {
        return Objects.requireNonNull(others.get(service))
                .<@Nullable T>ask(address ->
                        http.post()
                                .uri(address + path)
                                .header(HttpHeaders.AUTHORIZATION, request.authorization())
                                .contentType(MediaType.APPLICATION_JSON)
                                .body(Map.of("rule", request.rule(), "subject", request.subject()))
                                .retrieve()
                                .body(type));
    }

    /// @param unavailable the services whose repairs are missing, because they did not answer
    record OfferedRepairs(List<OfferedRepair> repairs, List<String> unavailable) {}

    /// @param version changes with the steps
    record OfferedRepair(
            String service,
            String name,
            LocalizedText title,
            List<Repair.Step> steps,
            String version) {

        static OfferedRepair of(String service, Repairs.Preview preview) {
            return new OfferedRepair(
                    service, preview.name(), preview.title(), preview.steps(), preview.version());
        }
    }
}
