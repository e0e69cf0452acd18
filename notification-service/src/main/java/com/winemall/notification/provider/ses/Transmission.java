package com.winemall.notification.provider.ses;

import java.util.function.Supplier;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpClient;

/// Whether a call has started to send its request body. If not, SES has received nothing, whatever
/// the error was: unknown host, refused connection, missing credentials. The SDK's exceptions do
/// not distinguish these from a lost response.
final class Transmission {

    private static final ScopedValue<Transmission> CURRENT = ScopedValue.newInstance();

    private volatile boolean started;

    /// Runs the call that this object observes.
    <T> T observe(Supplier<T> call) {
        return ScopedValue.where(CURRENT, this).call(call::get);
    }

    boolean hasStarted() {
        return started;
    }

    /// A client whose calls can be observed.
    static SdkHttpClient observed(SdkHttpClient http) {
        return new ObservedClient(http);
    }

    /// Records when the body is opened, which HTTP clients do only once they are connected.
    private ContentStreamProvider observed(ContentStreamProvider body) {
        return () -> {
            started = true;
            return body.newStream();
        };
    }

    private record ObservedClient(SdkHttpClient http) implements SdkHttpClient {

        @Override
        public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
            if (!CURRENT.isBound()) {
                return http.prepareRequest(request);
            }
            var body = request.contentStreamProvider().orElseThrow();
            return http.prepareRequest(
                    HttpExecuteRequest.builder()
                            .request(request.httpRequest())
                            .contentStreamProvider(CURRENT.get().observed(body))
                            .metricCollector(request.metricCollector().orElse(null))
                            .build());
        }

        @Override
        public String clientName() {
            return http.clientName();
        }

        @Override
        public void close() {
            http.close();
        }
    }
}
