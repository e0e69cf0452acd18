package com.winemall.shop.journeys;

import static com.winemall.shop.Shop.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.starter.messaging.kafka.PollConsumerRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the tutorial's `sh` blocks, and compares each `text` block with the output of the block
/// before it. The services share this JVM, so killing one stops only its Kafka consumers.
@Tag("slow")
class TutorialIT extends Journey {

    private static final Path TUTORIAL = Path.of("../../docs/getting-started/tutorial.md");
    private static final Pattern BLOCK = Pattern.compile("(?s)```(sh|text)\n(.*?)```");

    /// Matches a `./mall` command, or the lines up to the next one.
    private static final Pattern STEP =
            Pattern.compile("(?m)^\\./mall (.*)\n|(?:^(?!\\./mall ).*\n)+");

    /// Retries depend on timing, so the tutorial mentions them only in its prose.
    private static final Pattern RETRY = Pattern.compile(" (RESENT|STALE_REPLY) ");

    /// Other tests order the sample wines, so this one has its own.
    private static final String WINE = "Tutorial";

    @TempDir private Path directory;

    @Test
    void the_commands_print_what_the_tutorial_shows() throws IOException, InterruptedException {
        var terminal = Terminal.withCurlAndJq(directory);
        // The first order of a JVM can take longer than the tutorial's requests wait.
        shop.newShopper().buy(merchant.addWine(1), 1);
        merchant.addWine(6, Map.of("name", WINE));
        eventually()
                .until(() -> !merchant.read("/api/products?q=" + WINE).get("content").isEmpty());
        var tutorial =
                Files.readString(TUTORIAL)
                        .replace("localhost:8080", shop.url().getAuthority())
                        .replace("q=almaviva", "q=" + WINE);
        assertThat(tutorial).contains("```text", "q=" + WINE);

        List<String> output = List.of();
        for (var block : BLOCK.matcher(tutorial).results().toList()) {
            if (block.group(1).equals("sh")) {
                output = run(terminal, block.group(2));
            } else {
                assertThat(output).containsExactlyElementsOf(block.group(2).lines().toList());
            }
        }

        shop.awaitEmails("ada@example.com", "ORDER_PAID");
    }

    /// The other tests need the consumers, even if this one failed while they were stopped.
    @AfterEach
    void restart_the_consumers() {
        shop.services().keySet().forEach(service -> consumersOf(service).start());
    }

    private List<String> run(Terminal terminal, String block)
            throws IOException, InterruptedException {
        var output = new StringBuilder();
        for (var step : STEP.matcher(block).results().toList()) {
            if (step.group(1) == null) {
                output.append(terminal.run(step.group()));
            } else {
                mall(step.group(1).split(" ", -1));
            }
        }
        return output.toString().lines().filter(RETRY.asPredicate().negate()).toList();
    }

    private void mall(String[] arguments) {
        switch (arguments[0]) {
            case "kill" -> consumersOf(arguments[1]).stop();
            case "start" -> consumersOf(arguments[1]).start();
            default -> assertThat(arguments[0]).isIn("up", "down");
        }
    }

    private PollConsumerRegistry consumersOf(String service) {
        return Objects.requireNonNull(shop.services().get(service), service)
                .getBean(PollConsumerRegistry.class);
    }
}
