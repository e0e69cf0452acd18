package com.winemall.firstcome;

import com.winemall.firstcome.admission.AdmissionService;
import com.winemall.firstcome.admission.Admissions;
import com.winemall.firstcome.admission.Departures;
import com.winemall.firstcome.admission.DirtyPools;
import com.winemall.firstcome.admission.EntryWriter;
import com.winemall.firstcome.admission.QueueGauge;
import com.winemall.firstcome.admission.Statistics;
import com.winemall.firstcome.batches.EntryBatches;
import com.winemall.firstcome.pool.FirstComeSettings;
import com.winemall.firstcome.pool.PoolOwner;
import com.winemall.firstcome.postgres.JdbcAdmissions;
import com.winemall.firstcome.postgres.JdbcPools;
import com.winemall.firstcome.postgres.Lots;
import com.winemall.firstcome.postgres.Lotteries;
import com.winemall.firstcome.proof.AdmissionLog;
import com.winemall.firstcome.proof.AdmissionReceipts;
import com.winemall.firstcome.redis.PoolScripts;
import com.winemall.firstcome.redis.Watermarks;
import com.winemall.firstcome.upkeep.ConsistencyMonitor;
import com.winemall.firstcome.upkeep.LostAdmissions;
import com.winemall.firstcome.upkeep.PoolAudits;
import com.winemall.firstcome.upkeep.PoolReconciler;
import com.winemall.firstcome.upkeep.PoolRepair;
import com.winemall.firstcome.upkeep.Pools;
import com.winemall.firstcome.upkeep.ReconcilerWorker;
import com.winemall.starter.ServiceAutoConfiguration;
import com.winemall.starter.database.ServerClock;
import io.lettuce.core.ClientOptions.DisconnectedBehavior;
import io.lettuce.core.resource.Delay;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.data.redis.autoconfigure.ClientResourcesBuilderCustomizer;
import org.springframework.boot.data.redis.autoconfigure.LettuceClientOptionsBuilderCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.data.redis.core.RedisCallback;
import org.springframework.data.redis.core.StringRedisTemplate;

/// Provides pools to a service that has a [PoolOwner].
@AutoConfiguration(
        after = ServiceAutoConfiguration.class,
        afterName = "org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration")
@ConditionalOnBean(PoolOwner.class)
@EnableConfigurationProperties(FirstComeSettings.class)
@Import({
    AdmissionLog.class,
    AdmissionReceipts.class,
    AdmissionService.class,
    Admissions.class,
    ConsistencyMonitor.class,
    Departures.class,
    DirtyPools.class,
    EntryBatches.class,
    EntryWriter.class,
    JdbcAdmissions.class,
    JdbcPools.class,
    LostAdmissions.class,
    Lots.class,
    Lotteries.class,
    PoolAudits.class,
    PoolReconciler.class,
    PoolRepair.class,
    PoolScripts.class,
    Pools.class,
    QueueGauge.class,
    ReconcilerWorker.class,
    Statistics.class,
    Watermarks.class
})
public class FirstComeAutoConfiguration {

    private static final Duration RECONNECT_DELAY = Duration.ofMillis(500);

    /// Pools open and close by the clock of Redis.
    @Bean
    ServerClock redisClock(StringRedisTemplate redis) {
        RedisCallback<Long> millis = connection -> connection.serverCommands().time();
        return new ServerClock(
                "Redis", () -> Instant.ofEpochMilli(Objects.requireNonNull(redis.execute(millis))));
    }

    /// A request fails at once while Redis is down.
    @Bean
    LettuceClientOptionsBuilderCustomizer rejectCommandsWhileDisconnected() {
        return options -> options.disconnectedBehavior(DisconnectedBehavior.REJECT_COMMANDS);
    }

    /// By default, Lettuce may take 30 s to reconnect.
    @Bean
    ClientResourcesBuilderCustomizer reconnectFast() {
        return resources -> resources.reconnectDelay(Delay.constant(RECONNECT_DELAY));
    }
}
