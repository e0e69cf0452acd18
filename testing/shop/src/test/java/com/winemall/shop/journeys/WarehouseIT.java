package com.winemall.shop.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.shop.Order;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the commands of the integration guide's recipe for a warehouse.
@Tag("slow")
class WarehouseIT extends Journey {

    private static final Path GUIDE = Path.of("../../docs/how-to/integrations.md");
    private static final Pattern BLOCK = Pattern.compile("(?s)```sh\n(.*?)```");

    private static final Map<String, ?> ADDRESS =
            Map.of("recipient", "Kim", "postalCode", "04524", "line1", "110 Sejong-daero");
    private static final Map<String, ?> DELIVERY =
            Map.of("fulfilment", Map.of("type", "DELIVERY", "address", ADDRESS));

    @Test
    void a_warehouse_skips_a_held_order_and_ships_a_box_of_two(@TempDir Path directory)
            throws IOException, InterruptedException {
        var terminal = Terminal.withCurlAndJq(directory);
        var bottle = merchant.addWine(6, Map.of("sku", "WH-BOTTLE"));
        var sixPack = merchant.addWine(6, Map.of("packSize", 6));
        var customer = shop.newShopper();
        var held = customer.order(bottle, 1, DELIVERY).pay();
        var first = customer.order(bottle, 2, DELIVERY).pay();
        var added = customer.order(sixPack, 1, DELIVERY).awaitStatus("NOTPAYED");
        customer.login().put(added.path() + "/box", Map.of("orderId", first.id())).expect(200);
        added.pay();
        postpone(held);
        // A SKU that is entered after the purchase counts, too.
        merchant.login().patch(sixPack.path(), Map.of("sku", "WH-CASE")).expect(200);
        var key = merchant.post("/api/keys", Map.of("name", "Depot", "roles", List.of("CELLAR")));
        var steps = stepsFor(customer.id());
        assertThat(steps).hasSize(6);
        terminal.run("KEY=" + key.get("key").asString() + "\n" + steps.getFirst());

        assertThat(terminal.run(steps.get(1) + "echo $order"))
                .isEqualToIgnoringNewLines(first.id());
        assertThat(first.read().has("sentToCellarAt")).isFalse();
        assertThat(terminal.run(steps.get(2)).lines())
                .containsExactly("PREPARING", "2 x WH-BOTTLE", "1 x WH-CASE");
        assertThat(added.read().has("sentToCellarAt")).isTrue();
        assertThat(terminal.run(steps.get(4))).contains("BOX_NOT_PACKED");
        assertThat(terminal.run(steps.get(3))).contains("110 Sejong-daero", "1 x WH-CASE");

        postpone(first);
        assertThat(terminal.run(steps.get(4))).contains("ORDER_ON_HOLD");
        merchant.login().delete(first.path() + "/postponement").expect(200);

        assertThat(terminal.run(steps.get(4)).lines()).containsExactly("SHIPPING");
        assertThat(added.status()).isEqualTo("SHIPPING");
        assertThat(terminal.run(steps.get(5)).lines()).containsExactly("DELIVERED");
        assertThat(added.status()).isEqualTo("DELIVERED");
        assertThat(held.read().has("sentToCellarAt")).isFalse();
        customer.awaitEmails("ORDER_SHIPPED");
    }

    /// Other tests leave paid orders behind, so the list is limited to those of one customer.
    private List<String> stepsFor(String customer) throws IOException {
        var recipe =
                Files.readString(GUIDE)
                        .split("\n## Connect a warehouse\n", 2)[1]
                        .split("\n## ", 2)[0]
                        .replace("https://shop.example", shop.url().toString())
                        .replace("scope=all&", "scope=all&q=" + customer + "&");
        return BLOCK.matcher(recipe).results().map(it -> it.group(1)).toList();
    }

    private void postpone(Order order) {
        var day = LocalDate.ofInstant(shop.now(), ZoneOffset.UTC).plusDays(20);
        merchant.login()
                .put(order.path() + "/postponement", Map.of("shipNotBefore", day.toString()))
                .expect(200);
    }
}
