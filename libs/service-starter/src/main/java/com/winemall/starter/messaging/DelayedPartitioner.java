package com.winemall.starter.messaging;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.producer.Partitioner;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/// Chooses a partition by the key, as Kafka does, but uses added partitions only after a delay. A
/// producer can learn of them before the consumers do, and its records would wait there unread.
public final class DelayedPartitioner implements Partitioner {

    /// Longer than the consumers' `metadata.max.age.ms` and the rebalance that follows.
    static final Duration DELAY = Duration.ofSeconds(20);

    private final Map<String, Partitions> topics = new ConcurrentHashMap<>();
    private final LongSupplier nanoTime;

    /// Kafka creates one for each producer.
    public DelayedPartitioner() {
        this(System::nanoTime);
    }

    DelayedPartitioner(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /// Only the dead letter of a malformed record can lack a key.
    @Override
    public int partition(
            String topic,
            @Nullable Object key,
            byte @Nullable [] keyBytes,
            @Nullable Object value,
            byte @Nullable [] valueBytes,
            Cluster cluster) {
        int usable = usable(topic, cluster.partitionsForTopic(topic).size());
        return keyBytes == null ? 0 : partitionOf(keyBytes, usable);
    }

    /// Returns the partition of a key in a topic with this many partitions.
    public static int partitionOf(byte[] key, int partitions) {
        return Utils.toPositive(Utils.murmur2(key)) % partitions;
    }

    int usable(String topic, int existing) {
        long now = nanoTime.getAsLong();
        var cached = topics.get(topic);
        if (cached == null || cached.existing() != existing) {
            // A topic that was created again can have fewer partitions.
            int earlier = cached == null ? existing : Math.min(existing, cached.usableAt(now));
            cached = new Partitions(earlier, existing, now);
            topics.put(topic, cached);
        }
        return cached.usableAt(now);
    }

    @Override
    public void configure(Map<String, ?> settings) {}

    @Override
    public void close() {}

    private record Partitions(int earlier, int existing, long sinceNanos) {

        int usableAt(long nanos) {
            return nanos - sinceNanos < DELAY.toNanos() ? earlier : existing;
        }
    }
}
