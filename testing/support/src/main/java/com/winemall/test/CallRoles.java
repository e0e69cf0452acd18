package com.winemall.test;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.http.server.PathContainer;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;

/// Who may make which call, from `call-roles.txt`. One test compares the list with the services'
/// access rules, another one with what the pages ask for.
public final class CallRoles {

    /// Whom the list names `anyone`, as far as access tokens go.
    public static final String ANYONE = "anyone";

    /// The gateway and the services, which send a service key.
    public static final String SERVICES = "services";

    private static final List<Call> CALLS = lines().stream().map(Call::of).toList();

    private CallRoles() {}

    /// `GET /api/staff: ADMIN`, in the order of their paths.
    public static List<String> lines() {
        try (var list = CallRoles.class.getResourceAsStream("/call-roles.txt")) {
            return new String(Objects.requireNonNull(list).readAllBytes(), UTF_8).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Whether the gateway may make this call while it serves a member with this role. False also
    /// for a call that no service has.
    public static boolean isAllowed(String role, String method, URI uri) {
        var path = PathContainer.parsePath(uri.getPath());
        return CALLS.stream()
                .filter(call -> call.method().equals(method) && call.path().matches(path))
                .filter(call -> Objects.toString(uri.getQuery(), "").contains(call.query()))
                .min(Comparator.comparing(Call::path).thenComparing(call -> -call.query().length()))
                .filter(call -> Stream.of(ANYONE, SERVICES, role).anyMatch(call.roles()::contains))
                .isPresent();
    }

    /// @param query a part of it, if the roles depend on it; else empty
    private record Call(String method, PathPattern path, String query, Set<String> roles) {

        static Call of(String line) {
            var parts = line.split(" ", 2);
            var target = parts[1].substring(0, parts[1].indexOf(": "));
            int query = target.indexOf('?');
            return new Call(
                    parts[0],
                    PathPatternParser.defaultInstance.parse(
                            query < 0 ? target : target.substring(0, query)),
                    query < 0 ? "" : target.substring(query + 1),
                    Set.of(parts[1].substring(target.length() + 2).split(", ")));
        }
    }
}
