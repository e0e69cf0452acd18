package com.winemall.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

class QuotaTest {

    private static final String CARRIER = "203.0.113.7";

    private final Quota quota = quota(true);

    @Test
    void a_user_has_one_share_at_all_addresses() {
        quota.take(client("ann", CARRIER), 2);

        assertRejected(client("ann", "198.51.100.1"), true);
    }

    @Test
    void visitors_leave_room_for_the_users_at_their_address_until_its_share_is_used_up() {
        quota.take(client(null, CARRIER), 2);
        assertRejected(client(null, CARRIER), true);

        quota.take(client("ann", CARRIER), 1);

        assertRejected(client("bob", CARRIER), true);
        assertThat(quota.used()).isEqualTo(3);
    }

    @Test
    void the_addresses_of_an_ipv6_network_have_one_share() {
        quota.take(client(null, "2001:db8:1:2::1"), 2);

        assertRejected(client(null, "2001:db8:1:2:ffff::9"), true);
        assertThat(quota.tryTake(client(null, "2001:db8:1:3::1"))).isNotNull();
    }

    @Test
    void all_clients_together_get_no_more_than_the_total() {
        quota.take(client(null, "198.51.100.1"), 2);
        quota.take(client(null, "198.51.100.2"), 2);

        assertRejected(client("ann", CARRIER), false);
    }

    @Test
    void a_lease_is_released_once_and_also_when_its_work_is_cancelled() {
        var ann = client("ann", CARRIER);
        var lease = quota.take(ann, 1);
        var work = quota.during(ann, Mono::never).subscribe();
        assertRejected(ann, true);

        lease.close();
        lease.close();
        work.dispose();

        assertThat(quota.used()).isZero();
        assertThat(quota.take(ann, 2)).isNotNull();
    }

    @Test
    void without_shares_only_the_total_applies() {
        var wide = quota(false);

        wide.take(client(null, CARRIER), 4);

        assertThat(wide.tryTake(client(null, CARRIER))).isNull();
    }

    private void assertRejected(Client client, boolean isOwnShare) {
        assertThatThrownBy(() -> quota.take(client, 1))
                .isInstanceOfSatisfying(
                        QuotaExceededException.class,
                        it -> assertThat(it.isOwnShare()).isEqualTo(isOwnShare));
    }

    private static Quota quota(boolean shares) {
        return new QuotaFactory(new QuotaFactory.Settings(shares), new SimpleMeterRegistry())
                .create("tiny", 4, 3, 2);
    }

    private static Client client(@Nullable String user, String address) {
        return new Client(user, InetAddress.ofLiteral(address));
    }
}
