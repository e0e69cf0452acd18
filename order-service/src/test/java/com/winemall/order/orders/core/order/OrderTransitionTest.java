package com.winemall.order.orders.core.order;

import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.winemall.contracts.CancelReason;
import com.winemall.order.orders.core.ProjectRoot;
import com.winemall.order.orders.core.StoredOrder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OrderTransitionTest {

    private static final Path DOCUMENT = ProjectRoot.resolve("docs/concepts/orders.md");
    private static final Pattern DIAGRAM = Pattern.compile("stateDiagram-v2[^`]*");
    private static final List<OrderStatus> ACTIVE =
            Stream.of(OrderStatus.values()).filter(it -> !it.isEnded()).toList();

    @Test
    void an_unpaid_order_cannot_be_shipped() {
        var it = anOrder().paymentRequested();

        assertThatIllegalStateException()
                .isThrownBy(
                        () -> it.then(locked -> locked.order().dispatch().ship(StoredOrder.PARCEL)))
                .withMessage("SHIP is not allowed for order %s in status NOTPAYED", StoredOrder.ID);
    }

    @Test
    void only_the_saga_can_end_an_order_that_has_left_the_shop() {
        var it = anOrder().delivered();

        assertThatIllegalStateException()
                .isThrownBy(
                        () -> it.then(locked -> locked.order().end(StoredOrder.BY_STAFF, it.now)))
                .withMessageStartingWith("CANCEL is not allowed");
        it.after(StoredOrder.canceled(9, CancelReason.OPERATOR));

        assertThat(it.order.status()).isEqualTo(OrderStatus.CANCELLED);
    }

    @Test
    void an_ended_order_never_changes_its_status() {
        assertThat(Stream.of(OrderTransition.values()).flatMap(it -> sourcesOf(it).stream()))
                .isNotEmpty()
                .noneMatch(OrderStatus::isEnded);
    }

    @Test
    void the_documented_diagram_shows_the_table() throws IOException {
        if (Boolean.getBoolean("winemall.orders.write")) {
            Files.writeString(
                    DOCUMENT, DIAGRAM.matcher(Files.readString(DOCUMENT)).replaceFirst(diagram()));
        }

        assertThat(DIAGRAM.matcher(Files.readString(DOCUMENT)).results().map(MatchResult::group))
                .as("outdated; run this test with -Dwinemall.orders.write=true")
                .containsExactly(diagram());
    }

    private static String diagram() {
        var header =
                Stream.of(
                        "stateDiagram-v2",
                        "state \"any active status\" as ACTIVE",
                        "[*] --> PENDING");
        var arrows = Stream.of(OrderTransition.values()).flatMap(OrderTransitionTest::arrows);
        return Stream.concat(header, arrows).collect(Collectors.joining("\n    ", "", "\n"));
    }

    private static Stream<String> arrows(OrderTransition transition) {
        var label = transition.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        var sources = sourcesOf(transition);
        var names =
                sources.equals(ACTIVE)
                        ? Stream.of("ACTIVE")
                        : sources.stream().map(OrderStatus::name);
        return names.map(it -> "%s --> %s: %s".formatted(it, transition.target().name(), label));
    }

    private static List<OrderStatus> sourcesOf(OrderTransition transition) {
        return Stream.of(OrderStatus.values()).filter(transition::isAllowedFrom).toList();
    }
}
