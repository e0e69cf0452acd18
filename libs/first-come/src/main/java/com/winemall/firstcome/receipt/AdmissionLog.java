package com.winemall.firstcome.receipt;

import static com.winemall.firstcome.pool.Lottery.hash;

import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.Lot;
import com.winemall.firstcome.pool.Lottery;
import com.winemall.firstcome.postgres.JdbcAdmissionRepository;
import com.winemall.firstcome.postgres.LotRepository;
import com.winemall.firstcome.postgres.LotteryRepository;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import tools.jackson.databind.json.JsonMapper;

/// A tamper-evident hash chain of a pool's admissions or lots, in JSON Lines format. Each line
/// contains the SHA-256 hash of the line before it, so a change to one line changes all that
/// follow.
///
/// A person appears under a pseudonym: the hash of the pool's ID and the person's ID. Other
/// customers do not know that ID, so they cannot compute it.
public class AdmissionLog {

    private static final int CHUNK = 1_000;

    private final LotRepository lots;
    private final JdbcAdmissionRepository admissions;
    private final LotteryRepository lotteries;
    private final JsonMapper json;

    AdmissionLog(
            LotRepository lots,
            JdbcAdmissionRepository admissions,
            LotteryRepository lotteries,
            JsonMapper json) {
        this.lots = lots;
        this.lotteries = lotteries;
        this.admissions = admissions;
        this.json = json;
    }

    /// Reveals the secret of the [Lottery], so call it only for a pool that is settled.
    ///
    /// @throws IOException if writing to `out` fails
    public void write(UUID poolId, OutputStream out) throws IOException {
        var previous = hash(poolId.toString());
        long number = 0;
        long admitted = 0;
        var chunk = admissions.admitted(poolId, 0, CHUNK);
        while (!chunk.isEmpty()) {
            for (var lines : Admission.byReference(chunk)) {
                previous = line(out, of(lines), previous);
                number = Objects.requireNonNull(lines.getFirst().number());
                admitted++;
            }
            chunk = admissions.admitted(poolId, number, CHUNK);
        }
        line(out, end(poolId, "admitted", admitted), previous);
    }

    /// Like [#write], for all lots in the order of their draws.
    public void writeLots(UUID poolId, OutputStream out) throws IOException {
        var previous = hash(poolId.toString());
        long count = 0;
        for (var next = lots.inOrder(poolId, null);
                !next.isEmpty();
                next = lots.inOrder(poolId, next.getLast())) {
            for (var lot : next) {
                previous = line(out, of(lot), previous);
                count++;
            }
        }
        line(out, end(poolId, "lots", count), previous);
    }

    private Map<String, Object> end(UUID poolId, String counted, long count) {
        Map<String, Object> end = new LinkedHashMap<>();
        end.put("pool", poolId);
        end.put(counted, count);
        lotteries
                .of(poolId)
                .ifPresent(lottery -> {
                    end.put("lotteryHash", lottery.hash());
                    end.put("lotterySecret", lottery.secret());
                });
        return end;
    }

    private static Map<String, Object> of(List<Admission> lines) {
        var admission = lines.getFirst();
        Map<String, Object> line = new LinkedHashMap<>();
        line.put("number", admission.number());
        line.put("person", Lottery.pseudonym(admission.poolId(), admission.person()));
        line.putAll(UnitFacts.of(lines));
        line.put("arrivedAt", admission.arrivedAt());
        line.put("admittedAt", admission.admittedAt());
        return line;
    }

    private static Map<String, Object> of(Lot lot) {
        Map<String, Object> line = new LinkedHashMap<>();
        line.put("person", Lottery.pseudonym(lot.poolId(), lot.person()));
        line.put("drawAt", lot.drawAt());
        line.putAll(UnitFacts.of(lot));
        line.put("state", lot.state());
        return line;
    }

    private String line(OutputStream out, Map<String, Object> facts, String previous)
            throws IOException {
        facts.put("previous", previous);
        var text = json.writeValueAsString(facts);
        out.write((text + "\n").getBytes(StandardCharsets.UTF_8));
        return hash(text);
    }
}
