package com.winemall.product.photos;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.product.PhotoHost;
import com.winemall.product.photos.PhotoClient.Downloaded;
import com.winemall.product.photos.PhotoClient.Failed;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class PhotoClientTest {

    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(30);
    private static final Failed NOT_ALLOWED = new Failed(PhotoFailure.ADDRESS_NOT_ALLOWED);

    @AutoClose private final PhotoHost host = new PhotoHost();
    @AutoClose private final PhotoExecutor executor = new PhotoExecutor();

    @AutoClose
    private final PhotoClient strict = new PhotoClient(new PhotoSettings(List.of()), executor);

    @AutoClose
    private final PhotoClient client =
            new PhotoClient(new PhotoSettings(List.of("127.0.0.1/32")), executor);

    @Test
    void a_private_address_is_not_called_without_the_consent_of_the_operator() {
        var url = host.url("/12.png");

        assertThat(strict.download(url, LONG_TIMEOUT)).isEqualTo(NOT_ALLOWED);
        assertThat(strict.download(url.replace("127.0.0.1", "localhost"), LONG_TIMEOUT))
                .isEqualTo(NOT_ALLOWED);
        assertThat(host.calls).isEmpty();
    }

    @Test
    void a_redirect_is_checked_like_the_first_address() {
        assertThat(client.download(host.url("/moved?/12.png"), LONG_TIMEOUT))
                .isInstanceOf(Downloaded.class);
        assertThat(client.download(host.url("/moved?http://127.0.0.2/12.png"), LONG_TIMEOUT))
                .isEqualTo(NOT_ALLOWED);
    }

    @Test
    void the_time_limit_includes_the_body() {
        assertThat(client.download(host.url("/held/12.png"), Duration.ofMillis(300)))
                .isEqualTo(new Failed(PhotoFailure.TIMED_OUT));
    }

    @Test
    void a_file_has_to_be_a_photo_within_the_limit_of_size() {
        assertThat(client.download(host.url("/bytes/" + PhotoClient.BYTES_MAX), LONG_TIMEOUT))
                .isEqualTo(new Failed(PhotoFailure.UNREADABLE));
        assertThat(client.download(host.url("/bytes/" + (PhotoClient.BYTES_MAX + 1)), LONG_TIMEOUT))
                .isEqualTo(new Failed(PhotoFailure.TOO_LARGE));
    }

    @Test
    void https_is_tried_where_plain_http_is_not_allowed() {
        assertThat(strict.secured(URI.create("http://shop.example/a.jpg")))
                .hasToString("https://shop.example/a.jpg");
    }
}
