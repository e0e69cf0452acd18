package com.winemall.wholeshop;

import static com.winemall.wholeshop.Documents.find;
import static com.winemall.wholeshop.MallExtension.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.client.Customer;
import com.winemall.local.client.LedgerClient;
import com.winemall.local.client.MailboxClient;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.OfferClient;
import com.winemall.local.client.OrderRequest;
import com.winemall.local.client.SignUpClient;
import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Runs the release archive beside a mall that has the standard ports.
@Tag("nightly")
@Tag(MallExtension.ONE_PROCESS)
class ArchiveIT {

    @RegisterExtension private static final MallExtension MALL = new MallExtension();

    @AutoClose private static UnpackedArchive archive;

    @BeforeAll
    static void unpack() throws IOException {
        archive = new UnpackedArchive(MALL.home().project());
    }

    @Test
    void it_has_each_library_of_its_programs_in_one_version() throws IOException {
        var libexec = archive.directory().resolve("libexec");
        Set<String> needed = new HashSet<>();
        try (var files = Files.walk(libexec)) {
            for (var list :
                    files.filter(it -> it.toString().matches(".*(\\.idx|path\\.txt)")).toList()) {
                needed.addAll(find("lib/(?!spring-boot-jarmode)([^\":]+)", Files.readString(list)));
            }
        }

        // Maven gives the archive one version of each library. A program that needs another one
        // shows here; manage that library's version in the root pom.
        assertThat(needed).isNotEmpty().isSubsetOf(libexec.resolve("lib").toFile().list());
    }

    @Test
    void it_sells_wine_beside_another_mall_and_keeps_its_data_on_other_ports() throws IOException {
        var shop = new MallClient(URI.create("http://localhost:9080"));
        try (var _ = new ServerSocket(9025, 1, InetAddress.getLoopbackAddress())) {
            assertThat(archive.run("mall up --port-offset 1000 --country FR"))
                    .contains("because 9025 is taken", "sample orders placed", "mall down");
        }
        assertThat(archive.data().resolve("data/postgres")).isDirectory();
        assertThat(shop.get("/api/shop", null).body().get("currency").asString()).isEqualTo("EUR");
        var wine = shop.get("/api/products?q=almaviva", null).expect(200).body().at("/content/0");
        assertThat(wine.get("price").asLong()).isBetween(10_000L, 30_000L);
        var first = buyInArchive(wine.get("id").asString());

        var neighbour = MALL.customers().create(1).getFirst();
        buy(MALL.client(), neighbour, new OfferClient(MALL.client(), MALL.admin()).wine("Own", 1));
        assertThat(
                        new LedgerClient(Ports.STANDARD.address(Port.PAYMENTS))
                                .totalsOf(Set.of(first.id()))
                                .captured())
                .isZero();

        // All standard ports are taken, so the second start replaces each of them.
        archive.run("mall down; mall --data .local/share/winemall up --port 9080 --separate");

        assertThat(status(shop, first)).isEqualTo("PREPARING");
        assertThat(shop.get("/api/shop", null).body().get("currency").asString()).isEqualTo("EUR");
        buyInArchive(wine.get("id").asString());
        MALL.assertAuditHolds();
    }

    /// Buys a bottle, and finds its payment and its email at the addresses that `status` prints.
    private static Purchase buyInArchive(String wine) throws IOException {
        var status = archive.run("mall status");
        var shop = new MallClient(address("shop", status));
        var mailbox = address("mailbox", status);
        var faults = address("fault injection", status);
        var customer = new SignUpClient(shop).create(1).getFirst();

        var purchase = buy(shop, customer, wine);

        assertThat(
                        new LedgerClient(address("payments", status))
                                .totalsOf(Set.of(purchase.id()))
                                .captured())
                .isPositive();
        eventually()
                .untilAsserted(() ->
                        assertThat(new MailboxClient(mailbox).newest(50))
                                .anyMatch(it -> it.to().equals(customer.email())));
        var ports =
                Stream.of(address("shop", status), mailbox, faults)
                        .map(it -> "'" + it.getPort() + "'")
                        .toList();
        for (var page : List.of(mailbox, faults)) {
            var server = new MallClient(page);
            eventually().untilAsserted(() -> server.get("/", null).expect(200));
            assertThat(server.get("/local-bar.js", null).body().asString()).contains(ports);
        }
        return purchase;
    }

    private static Purchase buy(MallClient mall, Customer customer, String wine) {
        var token = customer.accessToken();
        var placed =
                mall.post(
                        "/api/orders",
                        token,
                        OrderRequest.of(wine, 1),
                        Map.of("Prefer", "wait=30"));
        var purchase = new Purchase(placed.expect(202).body().get("id").asString(), token);
        eventually().until(() -> status(mall, purchase).equals("NOTPAYED"));
        mall.pay("/api/orders/" + purchase.id(), token, "tok_ok").expect(200, 202);
        eventually().until(() -> status(mall, purchase).equals("PREPARING"));
        return purchase;
    }

    private static String status(MallClient mall, Purchase purchase) {
        var order = mall.get("/api/orders/" + purchase.id(), purchase.token()).expect(200);
        return order.body().get("status").asString();
    }

    private static URI address(String name, String status) {
        return URI.create(find(name + " +(http://localhost:\\d+)", status).getFirst());
    }

    private record Purchase(String id, String token) {}
}
