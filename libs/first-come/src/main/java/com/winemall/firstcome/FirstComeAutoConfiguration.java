package com.winemall.firstcome;

import com.winemall.firstcome.admission.AccountDeletionJob;
import com.winemall.firstcome.admission.AdmissionService;
import com.winemall.firstcome.admission.AdmissionSettlementService;
import com.winemall.firstcome.admission.DirtyPoolQueue;
import com.winemall.firstcome.admission.EntryWriter;
import com.winemall.firstcome.admission.StatisticsRecorder;
import com.winemall.firstcome.admission.WaitlistGauge;
import com.winemall.firstcome.batches.EntryBatchHandler;
import com.winemall.firstcome.pool.FirstComeLimits;
import com.winemall.firstcome.pool.FirstComeSettings;
import com.winemall.firstcome.pool.PoolOwner;
import com.winemall.firstcome.postgres.JdbcAdmissionRepository;
import com.winemall.firstcome.postgres.JdbcPoolRepository;
import com.winemall.firstcome.postgres.LotRepository;
import com.winemall.firstcome.postgres.LotteryRepository;
import com.winemall.firstcome.receipt.AdmissionLog;
import com.winemall.firstcome.receipt.AdmissionReceiptSigner;
import com.winemall.firstcome.reconciliation.AdmissionRecoveryService;
import com.winemall.firstcome.reconciliation.ConsistencyMonitor;
import com.winemall.firstcome.reconciliation.PoolAuditor;
import com.winemall.firstcome.reconciliation.PoolReconciler;
import com.winemall.firstcome.reconciliation.PoolReconciliationJob;
import com.winemall.firstcome.reconciliation.PoolRepair;
import com.winemall.firstcome.reconciliation.PoolService;
import com.winemall.firstcome.redis.PoolScriptClient;
import com.winemall.firstcome.redis.WatermarkTracker;
import com.winemall.redis.FailoverRedisClient;
import com.winemall.redis.RedisConfiguration;
import com.winemall.starter.ServiceAutoConfiguration;
import com.winemall.starter.monitoring.ServerClock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/// Provides pools to a service that has a [PoolOwner].
@AutoConfiguration(
        after = ServiceAutoConfiguration.class,
        afterName = "org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration")
@ConditionalOnBean(PoolOwner.class)
@EnableConfigurationProperties(FirstComeSettings.class)
@Import({
    AdmissionLog.class,
    AdmissionReceiptSigner.class,
    AdmissionService.class,
    AdmissionSettlementService.class,
    ConsistencyMonitor.class,
    AccountDeletionJob.class,
    DirtyPoolQueue.class,
    EntryBatchHandler.class,
    EntryWriter.class,
    JdbcAdmissionRepository.class,
    JdbcPoolRepository.class,
    AdmissionRecoveryService.class,
    LotRepository.class,
    LotteryRepository.class,
    PoolAuditor.class,
    PoolReconciler.class,
    PoolRepair.class,
    PoolScriptClient.class,
    PoolService.class,
    WaitlistGauge.class,
    PoolReconciliationJob.class,
    RedisConfiguration.class,
    StatisticsRecorder.class,
    WatermarkTracker.class
})
public class FirstComeAutoConfiguration {

    @Bean
    FirstComeLimits firstComeLimits() {
        return FirstComeLimits.DEFAULT;
    }

    /// Pools open and close by the Redis clock. In cluster mode, any node may respond.
    @Bean
    ServerClock redisClock(FailoverRedisClient redis) {
        return new ServerClock(
                "Redis",
                () -> {
                    var time = redis.call(it -> it.time());
                    return Instant.ofEpochSecond(Long.parseLong(time.get(0)))
                            .plus(Long.parseLong(time.get(1)), ChronoUnit.MICROS);
                });
    }

    /// This is a part of `/actuator/health`, but of neither probe: all instances lose Redis
    /// together, and orders and payments do not need it.
    @Bean
    HealthIndicator redisHealthIndicator(FailoverRedisClient redis) {
        return () -> (redis.isUp() ? Health.up() : Health.down()).build();
    }
}
