package com.winemall.local.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.client.CustomerFactory.Login;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.List;

/// Records what one page of the benchmark sends. It is in the benchmark's package, whose classes
/// are not public.
public final class RecordedVisit {

    private RecordedVisit() {}

    /// Opens the page, clicks at once, and pays if there is something to pay.
    ///
    /// @param arrival the name of a [Visit.Arrival]
    /// @return each request as its method and path, and each frame
    public static List<String> of(URI gateway, Sale sale, Login login, String arrival)
            throws IOException, InterruptedException {
        var results = new Results();
        var network = new Network(List.of(gateway), 0);
        List<String> sent = new ArrayList<>();
        try (var crawler = new Tab(network, results, _ -> {});
                var tab = new Tab(network, results, sent::add);
                var provider = HttpClient.newHttpClient()) {
            var visit = new Visit(Choice.oneOfEach(sale), tab, results, provider);
            visit.open(login, Visit.Arrival.valueOf(arrival), Assets.of(crawler, sale.page()));
            var order = visit.click(Tab.now());
            if (order != null) {
                visit.pay(order, 0);
            }
        }
        assertThat(results.retries).isEmpty();
        return sent;
    }
}
