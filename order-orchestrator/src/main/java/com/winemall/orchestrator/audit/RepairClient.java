package com.winemall.orchestrator.audit;

import com.winemall.audit.repair.Repair;
import com.winemall.audit.repair.RepairApi;
import com.winemall.audit.repair.RepairService;
import com.winemall.contracts.LocalizedText;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClientException;

/// Aggregates the repairs of all services, forwarding the operator's token (token relay).
@Component
class RepairClient {

    private static final Logger log = LoggerFactory.getLogger(RepairClient.class);

    private final RepairService repairService;
    private final ServiceClientFactory clients;

    RepairClient(RepairService repairService, ServiceClientFactory clients) {
        this.repairService = repairService;
        this.clients = clients;
    }

    OfferedRepairs preview(Repair.Request request) {
        List<OfferedRepair> offered = new ArrayList<>();
        List<String> unavailable = new ArrayList<>();
        var services = new ArrayList<>(List.of(ShopService.ORCHESTRATOR));
        services.addAll(ShopAudit.SERVICES);
        for (var service : services) {
            try {
                previews(service, request)
                        .forEach(it -> offered.add(OfferedRepair.of(service.id(), it)));
            } catch (RestClientException e) {
                log.atWarn()
                        .addKeyValue("target", service.id())
                        .setCause(e)
                        .log("failed to fetch repairs");
                unavailable.add(service.id());
            }
        }
        return new OfferedRepairs(offered, unavailable);
    }

    private List<RepairService.Preview> previews(ShopService service, Repair.Request request) {
        return service == ShopService.ORCHESTRATOR
                ? repairService.preview(request)
                : repairsOf(service, request).preview(findingOf(request));
    }

    /// @return false if the service has no such plan; nothing has changed then
    /// @throws RestClientException if a service does not respond; the repair may be partially
    ///   applied
    boolean run(Repair.Request request, String serviceId, String name, String version) {
        var service = ShopService.withId(serviceId).orElse(null);
        if (service == null) {
            return false;
        }
        if (service == ShopService.ORCHESTRATOR) {
            return repairService.run(request, name, version);
        }
        try {
            repairsOf(service, request).run(name, version, findingOf(request));
            return true;
        } catch (HttpClientErrorException.Conflict _) {
            return false;
        }
    }

    private RepairApi repairsOf(ShopService service, Repair.Request request) {
        return clients.withToken(RepairApi.class, service, request.authorization());
    }

    private static RepairApi.NamedFinding findingOf(Repair.Request request) {
        return new RepairApi.NamedFinding(request.rule(), request.subject());
    }

    /// The available repairs for a finding.
    ///
    /// @param repairs the repairs that can run now
    /// @param unavailable the services that did not respond
    record OfferedRepairs(List<OfferedRepair> repairs, List<String> unavailable) {}

    /// A preview of a repair.
    ///
    /// @param service the service that offers the repair
    /// @param name the repair name
    /// @param title the display title
    /// @param steps the steps that the repair would perform
    /// @param version a version that changes whenever the steps do
    record OfferedRepair(
            String service,
            String name,
            LocalizedText title,
            List<Repair.RepairStep> steps,
            String version) {

        static OfferedRepair of(String service, RepairService.Preview preview) {
            return new OfferedRepair(
                    service, preview.name(), preview.title(), preview.steps(), preview.version());
        }
    }
}
