package com.winemall.notification.lookup;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.settings.installation.ServiceKeys;
import com.winemall.starter.clients.api.order.SaleLookup;
import com.winemall.starter.clients.api.product.WineLookup;
import com.winemall.starter.monitoring.AlertApi.ActiveAlerts;
import com.winemall.test.TestTokens;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/// Stands in for the lookups of the other services, and for their active alerts.
public final class LookupServer {

    public final Map<SaleId, SaleLookup> sales = new ConcurrentHashMap<>();
    public final Map<ProductId, WineLookup> wines = new ConcurrentHashMap<>();

    /// The PDFs of invoices by their ids.
    public final Map<UUID, byte[]> invoices = new ConcurrentHashMap<>();

    /// The shop's texts and images, by their paths.
    public final Map<String, Object> shopFiles = new ConcurrentHashMap<>();

    /// The path of each request for one of them.
    public final List<String> shopFileRequests = new CopyOnWriteArrayList<>();

    /// Each request for a PDF waits until this has completed.
    public volatile CompletableFuture<Void> invoiceResponse =
            CompletableFuture.completedFuture(null);

    /// Each runs once, after its sale has been read and before the response is sent.
    public final Map<SaleId, Runnable> duringLookup = new ConcurrentHashMap<>();

    /// The active alerts of order-service; null if it does not respond to that request.
    public volatile @Nullable ActiveAlerts orderServiceAlerts = new ActiveAlerts(List.of());

    /// The active alerts of each other service.
    public volatile ActiveAlerts otherAlerts = new ActiveAlerts(List.of());

    public volatile List<CustomerId> administrators = List.of();

    public volatile boolean isDown;

    private final HttpServer server;

    public LookupServer() {
        try {
            server =
                    HttpServer.create(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext(
                "/lookups/releases",
                it ->
                        respond(
                                it,
                                sales.values().stream()
                                        .filter(sale -> sale.release() && !sale.over())
                                        .toList()));
        server.createContext("/others/lookups/administrators", it -> respond(it, administrators));
        server.createContext("/lookups/invoices/", this::serveInvoice);
        server.createContext("/shop-texts/", this::serveShopFile);
        server.createContext("/shop-pictures/", this::serveShopFile);
        server.createContext("/lookups/sales/", this::serveSale);
        server.createContext(
                "/others/lookups/wines/", it -> respond(it, wines.get(new ProductId(idIn(it)))));
        server.createContext("/actuator/alerts", it -> respond(it, orderServiceAlerts));
        server.createContext("/others/actuator/alerts", it -> respond(it, otherAlerts));
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
    }

    public String orderServiceUrl() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    public String otherServicesUrl() {
        return orderServiceUrl() + "/others";
    }

    private static UUID idIn(HttpExchange exchange) {
        var path = exchange.getRequestURI().getPath();
        return UUID.fromString(path.substring(path.lastIndexOf('/') + 1));
    }

    private void serveSale(HttpExchange exchange) throws IOException {
        var id = new SaleId(idIn(exchange));
        var sale = sales.get(id);
        Optional.ofNullable(duringLookup.remove(id)).ifPresent(Runnable::run);
        respond(exchange, sale);
    }

    private void serveShopFile(HttpExchange exchange) throws IOException {
        var path = exchange.getRequestURI().getPath();
        shopFileRequests.add(path);
        respond(exchange, shopFiles.get(path));
    }

    private void serveInvoice(HttpExchange exchange) throws IOException {
        invoiceResponse.join();
        var id = exchange.getRequestURI().getPath().split("/", -1)[3];
        respond(exchange, invoices.get(UUID.fromString(id)));
    }

    private void respond(HttpExchange exchange, @Nullable Object found) throws IOException {
        try (exchange) {
            var key = exchange.getRequestHeaders().getFirst(ServiceKeys.HEADER);
            if (!TestTokens.SERVICE_KEY.equals(key)) {
                exchange.sendResponseHeaders(401, -1);
                return;
            }
            var body =
                    found instanceof byte[] pdf
                            ? pdf
                            : JsonMapper.shared().writeValueAsBytes(found);
            var type = found instanceof byte[] ? "application/pdf" : "application/json";
            exchange.getResponseHeaders().set("Content-Type", type);
            exchange.sendResponseHeaders(isDown ? 503 : found == null ? 404 : 200, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
