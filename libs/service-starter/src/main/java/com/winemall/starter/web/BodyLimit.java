package com.winemall.starter.web;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.util.ContentCachingRequestWrapper;

/// Refuses request bodies that are too large, with or without a `Content-Length`, and those whose
/// type is a wildcard. Spring MVC would answer the latter with status 500.
@Order(Ordered.HIGHEST_PRECEDENCE + 10)
final class BodyLimit extends OncePerRequestFilter {

    private static final int BYTES_MAX = 256 * 1024;
    private static final String DETAIL = "The body may have at most " + BYTES_MAX + " bytes";

    private final ProblemAnswers answers;

    BodyLimit(ProblemAnswers answers) {
        this.answers = answers;
    }

    @Override
    protected void doFilterInternal(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        long length = request.getContentLengthLong();
        if (length > BYTES_MAX) {
            answers.write(request, response, CommonProblem.PAYLOAD_TOO_LARGE, DETAIL);
        } else if (hasWildcardType(request)) {
            answers.write(
                    request,
                    response,
                    CommonProblem.UNSUPPORTED_MEDIA_TYPE,
                    "The Content-Type must name one type");
        } else {
            chain.doFilter(length < 0 ? limited(request) : request, response);
        }
    }

    private static boolean hasWildcardType(HttpServletRequest request) {
        var type = request.getContentType();
        return type != null && type.split(";", 2)[0].contains("*");
    }

    /// Wraps a request without a `Content-Length`, so that reading its body fails once the limit is
    /// exceeded.
    private static HttpServletRequest limited(HttpServletRequest request) {
        return new ContentCachingRequestWrapper(request, BYTES_MAX) {
            @Override
            protected void handleContentOverflow(int limit) {
                throw new ProblemException(CommonProblem.PAYLOAD_TOO_LARGE, DETAIL);
            }
        };
    }
}
