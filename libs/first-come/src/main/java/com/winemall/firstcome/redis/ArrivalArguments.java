package com.winemall.firstcome.redis;

import com.winemall.firstcome.pool.Arrival;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Encodes arrivals as the arguments that `read_arrivals` in `enter.lua` expects.
final class ArrivalArguments {

    private ArrivalArguments() {}

    /// @param lots a function that returns a person's lot
    static List<Object> of(List<Arrival> arrivals, Function<UUID, String> lots) {
        Map<Terms, Integer> indexes = new LinkedHashMap<>();
        List<String> encoded = new ArrayList<>(arrivals.size());
        for (var arrival : arrivals) {
            var index = indexes.computeIfAbsent(Terms.of(arrival), _ -> indexes.size() + 1);
            encoded.add(
                    String.join(
                            "|",
                            index.toString(),
                            arrival.person().toString(),
                            lots.apply(arrival.person()),
                            arrival.reference().toString(),
                            PoolScriptClient.microsOrEmpty(arrival.at()),
                            Objects.requireNonNullElse(arrival.request(), "")));
        }
        List<Object> arguments = new ArrayList<>(List.of(indexes.size()));
        indexes.keySet().forEach(terms -> arguments.addAll(terms.arguments()));
        arguments.addAll(encoded);
        return arguments;
    }

    private static String json(Arrival.Line line) {
        var units =
                "{\"item\":"
                        + line.item()
                        + ",\"quantity\":"
                        + line.quantity()
                        + ",\"size\":"
                        + line.size();
        var wave = line.wave();
        if (wave == null) {
            return units + "}";
        }
        var holdbacks =
                wave.holdbacks().stream()
                        .map(it -> ScriptReply.micros(it.until()) + ":" + it.units())
                        .collect(Collectors.joining(" "));
        return units
                + ",\"per_person\":"
                + wave.perPerson()
                + ",\"holdbacks\":\""
                + holdbacks
                + "\"}";
    }

    /// The part of an arrival that most arrivals of a batch have in common.
    private record Terms(
            int minimum,
            boolean acceptsFewer,
            @Nullable String ticket,
            Duration lotteryWindow,
            List<Arrival.Line> lines) {

        static Terms of(Arrival arrival) {
            return new Terms(
                    arrival.minimum(),
                    arrival.acceptsFewer(),
                    arrival.ticket(),
                    arrival.lotteryWindow(),
                    arrival.lines());
        }

        List<Object> arguments() {
            var wave = lines.getFirst().wave();
            return List.of(
                    minimum,
                    acceptsFewer ? 1 : 0,
                    Objects.requireNonNullElse(ticket, ""),
                    TimeUnit.MICROSECONDS.convert(lotteryWindow),
                    wave == null ? "" : ScriptReply.micros(wave.opensAt()),
                    lines.stream()
                            .map(ArrivalArguments::json)
                            .collect(Collectors.joining(",", "[", "]")));
        }
    }
}
