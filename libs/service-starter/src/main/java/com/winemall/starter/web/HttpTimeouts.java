package com.winemall.starter.web;

import java.net.http.HttpClient;
import java.time.Duration;
import java.util.concurrent.Executors;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.JdkClientHttpRequestFactory;

/// The timeouts of an outbound HTTP request.
///
/// @param read the time from sending the request to the end of the response
public record HttpTimeouts(Duration connect, Duration read) {

    /// Returns a request factory with these timeouts. It uses HTTP/1.1, because the JDK's client
    /// would otherwise offer an upgrade to HTTP/2 in each request.
    public ClientHttpRequestFactory requests() {
        var requests =
                new JdkClientHttpRequestFactory(
                        HttpClient.newBuilder()
                                .version(HttpClient.Version.HTTP_1_1)
                                .connectTimeout(connect)
                                .build(),
                        // Spring would otherwise start a platform thread for each request's body.
                        Executors.newVirtualThreadPerTaskExecutor());
        requests.setReadTimeout(read);
        return requests;
    }
}
