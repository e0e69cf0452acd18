package com.winemall.starter.web.idempotency;

import com.winemall.settings.installation.ServiceKeys;
import com.winemall.starter.secret.SecretCipher;
import com.winemall.starter.secret.Sha256;
import com.winemall.starter.web.Caller;
import jakarta.annotation.security.PermitAll;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.dao.DataAccessException;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher;
import org.springframework.security.web.util.matcher.RequestMatcher;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import org.springframework.web.util.ContentCachingResponseWrapper;

/// Replays the response to a successful write when the same request arrives again with the same
/// `Idempotency-Key`. It serves every write without [TakesIdempotencyKey] or [SafeToRepeat], and
/// runs after authorisation.
///
/// Requests may contain passwords, and responses secrets. So only a keyed hash of the request is
/// stored, and the response is encrypted with a key that is derived from the request.
///
/// Unlike [IdempotencyService], it stores the response after the write has committed. If the
/// service fails in between, a retry runs again.
final class ResponseReplayFilter extends OncePerRequestFilter {

    private static final Logger log = LoggerFactory.getLogger(ResponseReplayFilter.class);

    private static final Set<String> WRITES = Set.of("POST", "PUT", "PATCH", "DELETE");

    private final IdempotencyKeyRepository keys;
    private final ServiceKeys serviceKeys;
    private final HandlerExceptionResolver problems;
    private final List<RequestMatcher> exempt;
    private final List<RequestMatcher> publicEndpoints;

    ResponseReplayFilter(
            IdempotencyKeyRepository keys,
            ServiceKeys serviceKeys,
            @Qualifier("handlerExceptionResolver") HandlerExceptionResolver problems,
            @Qualifier("requestMappingHandlerMapping") RequestMappingHandlerMapping mappings) {
        this.keys = keys;
        this.serviceKeys = serviceKeys;
        this.problems = problems;
        this.exempt =
                endpointsWith(mappings, Set.of(TakesIdempotencyKey.class, SafeToRepeat.class));
        this.publicEndpoints = endpointsWith(mappings, Set.of(PermitAll.class));
    }

    private static List<RequestMatcher> endpointsWith(
            RequestMappingHandlerMapping mappings, Set<Class<? extends Annotation>> annotations) {
        return mappings.getHandlerMethods().entrySet().stream()
                .filter(it -> annotations.stream().anyMatch(it.getValue()::hasMethodAnnotation))
                .flatMap(it -> matchersOf(it.getKey()))
                .toList();
    }

    private static Stream<RequestMatcher> matchersOf(RequestMappingInfo mapping) {
        var matchers = PathPatternRequestMatcher.withDefaults();
        return mapping.getMethodsCondition().getMethods().stream()
                .flatMap(method ->
                        mapping.getPatternValues().stream()
                                .map(path -> matchers.matcher(method.asHttpMethod(), path)));
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        var key = request.getHeader(IdempotencyKey.HEADER);
        return key == null
                || key.isBlank()
                || !WRITES.contains(request.getMethod())
                || exempt.stream().anyMatch(it -> it.matches(request));
    }

    @Override
    protected void doFilterInternal(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        Attempt attempt;
        try {
            attempt = attemptOf(request);
            if (!keys.claim(attempt.key())) {
                recorded(attempt).writeTo(response);
                return;
            }
        } catch (RuntimeException failure) {
            // Filters run outside the controller advice that turns failures into problems.
            if (problems.resolveException(request, response, null, failure) == null) {
                throw failure;
            }
            return;
        }
        var buffered = new ContentCachingResponseWrapper(response);
        boolean isSuccess = false;
        try {
            chain.doFilter(attempt.request(), buffered);
            isSuccess = HttpStatusCode.valueOf(buffered.getStatus()).is2xxSuccessful();
        } finally {
            settle(attempt, isSuccess, buffered);
        }
        buffered.copyBodyToResponse();
    }

    /// A public write has no owner, because it may itself end the session that sent it.
    private Attempt attemptOf(HttpServletRequest request) throws IOException {
        var body = request.getInputStream().readAllBytes();
        var person =
                publicEndpoints.stream().anyMatch(it -> it.matches(request))
                        ? IdempotencyKey.ANONYMOUS
                        : Caller.current().id().toString();
        var identity =
                String.join(
                        "\n",
                        person,
                        request.getHeader(IdempotencyKey.HEADER),
                        request.getMethod(),
                        request.getRequestURI(),
                        request.getQueryString(),
                        request.getHeader(HttpHeaders.COOKIE),
                        HexFormat.of().formatHex(Sha256.of(body)));
        var hash = Sha256.of("replayed request " + serviceKeys.sent() + " " + identity);
        return new Attempt(
                new BufferedRequest(request, body),
                new IdempotencyKey(person, HexFormat.of().formatHex(hash)),
                new SecretCipher("replayed response " + identity, serviceKeys));
    }

    private RecordedResponse recorded(Attempt attempt) {
        var stored =
                keys.find(attempt.key())
                        .filter(it -> !it.isPending())
                        .orElseThrow(IdempotencyService::inProgress);
        return RecordedResponse.open(stored.body(), attempt.cipher())
                .orElseThrow(IdempotencyService::erased);
    }

    /// The client must get the response even if it cannot be stored.
    private void settle(
            Attempt attempt, boolean isSuccess, ContentCachingResponseWrapper response) {
        try {
            if (isSuccess) {
                var sealed = RecordedResponse.of(response).seal(attempt.cipher());
                keys.complete(attempt.key(), response.getStatus(), sealed);
            } else {
                keys.release(attempt.key());
            }
        } catch (DataAccessException failure) {
            log.atWarn()
                    .addKeyValue("reason", failure.getMostSpecificCause().toString())
                    .log("idempotency key not settled; a retry runs again once its claim expires");
        }
    }

    private record Attempt(BufferedRequest request, IdempotencyKey key, SecretCipher cipher) {}
}
