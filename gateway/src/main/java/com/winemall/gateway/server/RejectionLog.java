package com.winemall.gateway.server;

import com.winemall.gateway.client.Client;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs requests rejected by authentication, origin checks or rate limits. To prevent log flooding,
/// lines are capped per minute, in total and per IP address.
final class RejectionLog {

    static final int LINES_PER_MINUTE = 300;
    static final int LINES_PER_ADDRESS = 10;

    private static final Logger log = LoggerFactory.getLogger(RejectionLog.class);

    private static final Set<GatewayProblem> LOGGED_PROBLEMS =
            Set.of(
                    GatewayProblem.UNAUTHENTICATED,
                    GatewayProblem.FORBIDDEN,
                    GatewayProblem.TOO_MANY_REQUESTS);

    /// The rest of a path may contain an email address or a promo code.
    private static final Pattern AREA = Pattern.compile("(/api)?/[a-z-]{1,30}(?=/|$)");

    private final InstantSource clock;
    private final Map<String, Integer> linesByNetwork = new HashMap<>();
    private long minute;
    private int lines;
    private long omitted;

    RejectionLog(InstantSource clock) {
        this.clock = clock;
    }

    void record(GatewayProblem problem, String path, InetAddress address) {
        if (!LOGGED_PROBLEMS.contains(problem)) {
            return;
        }
        var omittedBefore = takeLine(new Client(null, address).network());
        if (omittedBefore.isPresent()) {
            var area = AREA.matcher(path);
            log.atInfo()
                    .addKeyValue("clientIp", address.getHostAddress())
                    .addKeyValue("call", (area.lookingAt() ? area.group() : "") + "/**")
                    .addKeyValue("code", problem)
                    .addKeyValue("omitted", omittedBefore.getAsLong())
                    .log("request rejected");
        }
    }

    /// Returns how many rejections were omitted since the last line, or empty if this one is
    /// omitted, too.
    private synchronized OptionalLong takeLine(String network) {
        long now = TimeUnit.MILLISECONDS.toMinutes(clock.millis());
        if (now != minute) {
            minute = now;
            lines = 0;
            linesByNetwork.clear();
        }
        if (lines == LINES_PER_MINUTE
                || linesByNetwork.merge(network, 1, Integer::sum) > LINES_PER_ADDRESS) {
            omitted++;
            return OptionalLong.empty();
        }
        lines++;
        long before = omitted;
        omitted = 0;
        return OptionalLong.of(before);
    }
}
