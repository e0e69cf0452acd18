package com.winemall.firstcome.receipt;

import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.Lot;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The fields in which receipts and logs state units: their sum as `units`, and as `items` the
/// units by position, up to the last item that has any. `items` is omitted if that is the first.
final class UnitFacts {

    private UnitFacts() {}

    static Map<String, Object> of(List<Admission> lines) {
        return of(lines.stream().collect(Collectors.toMap(Admission::item, Admission::quantity)));
    }

    static Map<String, Object> of(Lot lot) {
        var facts = of(lot.units());
        if (lot.units().size() > 1) {
            facts.put("acceptsFewer", lot.acceptsFewer());
        }
        return facts;
    }

    private static Map<String, Object> of(Map<Integer, Integer> units) {
        Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("units", units.values().stream().mapToInt(Integer::intValue).sum());
        int last = Collections.max(units.keySet());
        if (last > 0) {
            facts.put(
                    "items",
                    IntStream.rangeClosed(0, last)
                            .mapToObj(it -> units.getOrDefault(it, 0))
                            .toList());
        }
        return facts;
    }
}
